// Unfolds the page, and returns a line for each piece of text that a reader could not read.
(() => {
  const MIN_FONT_SIZE = 11;
  const MIN_CONTRAST = 4.5; // WCAG level AA. Contrast does not depend on color vision.
  const TOLERANCE = 1; // Pixels.

  function* linesOfText() {
    const nodes = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (nodes.nextNode()) {
      const node = nodes.currentNode;
      const range = document.createRange();
      range.selectNode(node);
      for (const rect of node.data.trim() ? range.getClientRects() : []) {
        yield { node, rect, text: node.data.slice(0, 40) };
      }
    }
  }

  function* ancestorsOf(node) {
    for (let element = node.parentElement; element; element = element.parentElement) {
      yield element;
    }
  }

  const isInside = (inner, outer) =>
    Math.max(outer.left - inner.left, inner.right - outer.right) <= TOLERANCE &&
    Math.max(outer.top - inner.top, inner.bottom - outer.bottom) <= TOLERANCE;

  const overlap = (a, b) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > TOLERANCE &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > TOLERANCE;

  function luminanceOf(color) {
    const [red, green, blue] = color
      .match(/\d+/g)
      .map((channel) => channel / 255)
      .map((value) => (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4));
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
  }

  function contrastOf(node) {
    const background = ancestorsOf(node)
      .map((element) => getComputedStyle(element).backgroundColor)
      .find((color) => color != "rgba(0, 0, 0, 0)");
    const colors = [getComputedStyle(node.parentElement).color, background ?? "rgb(255, 255, 255)"];
    const luminances = colors.map((color) => luminanceOf(color) + 0.05);
    return Math.max(...luminances) / Math.min(...luminances);
  }

  document.querySelectorAll("details").forEach((details) => (details.open = true));
  const problems = [];
  const page = document.documentElement;
  if (page.scrollWidth > page.clientWidth) {
    problems.push("The page scrolls sideways");
  }
  const lines = [...linesOfText()].sort((a, b) => a.rect.top - b.rect.top);
  lines.forEach(({ node, rect, text }, position) => {
    const frame = node.parentElement.closest(".tile, .box, td, th, figure, main");
    if (!isInside(rect, frame.getBoundingClientRect())) {
      problems.push(`'${text}' overflows`);
    }
    if (parseFloat(getComputedStyle(node.parentElement).fontSize) < MIN_FONT_SIZE) {
      problems.push(`'${text}' is too small`);
    }
    if (contrastOf(node) < MIN_CONTRAST) {
      problems.push(`'${text}' is too faint`);
    }
    for (let next = position + 1; lines[next]?.rect.top < rect.bottom; next++) {
      if (overlap(rect, lines[next].rect)) {
        problems.push(`'${text}' overlaps '${lines[next].text}'`);
      }
    }
  });
  return [...new Set(problems)].slice(0, 20).join("\n");
})();
