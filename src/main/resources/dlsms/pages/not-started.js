// Shows a notice with a reload button if the page's files don't load. Unattended screens reload automatically.
// Inlined in each page before the style sheet, which in the head would keep the page blank until it has loaded.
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
