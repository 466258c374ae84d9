/**
 * Loads a style sheet. Only the scripts of release 0.4 import this, and may still run in a browser after an upgrade.
 * @param {string} href
 */
export const loadStyle = (href) =>
  new Promise((resolve) => {
    const link = Object.assign(document.createElement('link'), {
      rel: 'stylesheet',
      href,
      onload: resolve,
      onerror: resolve,
    });
    document.head.append(link);
  });
