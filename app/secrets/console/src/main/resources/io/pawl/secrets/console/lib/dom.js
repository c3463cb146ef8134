// Builds the DOM. A string always becomes a text node or an attribute, and is never parsed.

/**
 * Creates an HTML element.
 *
 * @param attributes a function, such as `onclick`, is a listener. False and nullish are omitted
 * @param children nodes, text, or arrays of them. False and nullish are omitted
 */
export function h(tag, attributes, ...children) {
  return populate(document.createElement(tag), attributes, children);
}

/** Like {@link h}, for an SVG element. */
export function svg(tag, attributes, ...children) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  return populate(element, attributes, children);
}

/** Replaces the children of an element, which are given as for {@link h}. */
export function fill(element, ...children) {
  element.replaceChildren(...children.flat(Infinity).filter(isPresent));
  return element;
}

/** Like {@link fill}, but keeps the nodes that have not changed, with their focus and selection. */
export function update(element, ...children) {
  patch(element, fill(element.cloneNode(), children));
}

function patch(current, next) {
  const children = [...next.childNodes];
  if (children.length !== current.childNodes.length) {
    fill(current, children);
    return;
  }
  children.forEach((child, i) => {
    const old = current.childNodes[i];
    if (old.cloneNode().isEqualNode(child.cloneNode())) {
      patch(old, child);
    } else {
      old.replaceWith(child);
    }
  });
}

function populate(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === "function") {
      element.addEventListener(name.slice("on".length), value);
    } else if (isPresent(value)) {
      element.setAttribute(name, value === true ? "" : value);
    }
  }
  return fill(element, children);
}

function isPresent(value) {
  return value !== false && value !== null && value !== undefined;
}
