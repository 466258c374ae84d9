/**
 * Loads a style sheet that the first view doesn't need. A failure is ignored, because the page works without it.
 * @param {string} href
 */
export const loadStyle = (href) => new Promise((done) => {
  const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', href, onload: done, onerror: done });
  document.head.append(link);
});
