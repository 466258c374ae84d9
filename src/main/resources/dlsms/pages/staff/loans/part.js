/**
 * @typedef {object} Part
 * @property {(detail: string) => void} [arrive] called with the last segment of the URL when the part is opened
 * @property {() => Promise<void>} read called after `arrive`, after each change, and when another branch is chosen
 * @property {() => string} [title]
 * @property {() => import('../common/desk.js').Drawn} [buttons] renders the buttons beside the title
 * @property {() => import('../common/desk.js').Drawn} view
 * @property {() => void} [drawn]
 */

export {};
