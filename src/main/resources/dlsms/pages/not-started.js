// Says that the page's files haven't arrived, and reloads: on request, or by itself on a screen. This is part of each
// page's HTML. The style sheet follows it, because one in the head would keep the page blank until it arrives.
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
