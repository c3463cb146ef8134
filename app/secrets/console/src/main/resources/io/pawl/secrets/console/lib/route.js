// The location is a fragment such as `#/secrets?path=secret/app/`, which no server ever sees.

export function href(page, parameters = {}) {
  const query = new URLSearchParams(parameters).toString().replaceAll("%2F", "/");
  return query ? `#/${page}?${query}` : `#/${page}`;
}

export function currentRoute() {
  const [page, query] = location.hash.slice("#/".length).split("?");
  return { page, parameters: Object.fromEntries(new URLSearchParams(query)) };
}

/** Opens a location. If it is the current one, renders it again with fresh data. */
export function navigate(target = location.href) {
  if (new URL(target, location.href).href === location.href) {
    dispatchEvent(new HashChangeEvent("hashchange"));
  } else {
    location.assign(target);
  }
}
