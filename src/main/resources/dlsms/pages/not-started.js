// Shows a notice with a reload button if the page's files don't load. Unattended screens reload automatically. This
// script is inlined in each page's body, before the link to the style sheet. If that link were in the head, the page
// would stay blank until the style sheet had loaded.
{
  const notice = /** @type {HTMLElement} */ (document.querySelector('.not-started'));
  setTimeout(() => {
    notice.hidden = false;
  }, 4_000);
  notice.querySelector('button')?.addEventListener('click', () => location.reload());
  const retry = () =>
    setInterval(async () => {
      if (notice.clientHeight && (await fetch('', { method: 'HEAD' })).ok) {
        location.reload();
      }
    }, 10_000);
  if (document.body.hasAttribute('data-unattended')) {
    new Promise((resolve) => {
      addEventListener('load', resolve);
      setTimeout(resolve, 60_000); // a request that hangs prevents the event
    }).then(retry);
  }
}
