/**
 * Loads a style sheet. This module exists only for the scripts of release 0.4, which may still be running in a browser
 * after an upgrade.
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
