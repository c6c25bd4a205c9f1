// The modules read the page's address when they load.
globalThis.location = new URL('http://localhost/');

/** Imports a module of the page's folder `model`. */
export const model = name => import(`../../main/resources/io/meshspan/backend/page/model/${name}.js`);

/** Returns a function that gives the same integers below a bound for the same seed. */
export const seeded = seed => bound => (seed = (seed * 48271) % 2147483647) % bound;
