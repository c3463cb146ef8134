// Decides what the console offers. It enforces nothing: the member checks every request.
//
// A requirement maps paths to the capabilities that are needed on them, such as
// `{"sys/auth/oidc": ["update", "sudo"]}`.

/** The API reports `root` on every path for an operator, and on none for anyone else. */
export const OPERATOR = { sys: ["root"] };

const MAX_PATHS_PER_QUERY = 100;
const TIMEOUT_MS = 4_000;

export class Permissions {
  #api;
  #mayQuery;

  /** The query that is about to be sent. All controls that are rendered together share one. */
  #batch = null;

  /** @param mayQuery if false, or if a query fails, everything is offered */
  constructor(api, mayQuery) {
    this.#api = api;
    this.#mayQuery = mayQuery;
  }

  async allow(requirement) {
    const checks = Object.entries(requirement).map(async ([path, needed]) => {
      const granted = this.#mayQuery && (await this.#capabilities(path));
      // An operator may do everything, so there is no need to ask again.
      if (granted && granted.includes("root")) {
        this.#mayQuery = false;
        return true;
      }
      return !granted || needed.every((it) => granted.includes(it));
    });
    return (await Promise.all(checks)).every(Boolean);
  }

  /** Resolves to the items for which at least one of the requirements in `anyOf` is met. */
  async filter(items) {
    const verdicts = await Promise.all(
      items.map(({ anyOf = [{}] }) => Promise.all(anyOf.map((it) => this.allow(it)))),
    );
    return items.filter((_, i) => verdicts[i].includes(true));
  }

  /** Returns the element, which stays hidden unless the requirement turns out to be met. */
  offer(requirement, element) {
    element.hidden = true;
    this.allow(requirement).then((isAllowed) => (element.hidden = !isAllowed));
    return element;
  }

  async #capabilities(path) {
    if (this.#batch === null || this.#batch.paths.size === MAX_PATHS_PER_QUERY) {
      const paths = new Set();
      this.#batch = { paths, response: Promise.resolve().then(() => this.#query(paths)) };
    }
    this.#batch.paths.add(path);
    return (await this.#batch.response)?.data[path];
  }

  #query(paths) {
    this.#batch = null;
    return this.#api
      .post("/v1/sys/capabilities-self", { paths: [...paths] }, { timeout: TIMEOUT_MS })
      .catch(() => null);
  }
}
