// Reloads a page whose files didn't arrive: on request, or by itself on a screen. This is part of each page's HTML.
document.querySelector('.not-started button')?.addEventListener('click', () => location.reload());
if (document.body.hasAttribute('data-unattended')) {
  addEventListener('load', () => setInterval(async () => {
    if (document.querySelector('.not-started')?.clientHeight && (await fetch('', { method: 'HEAD' })).ok) {
      location.reload();
    }
  }, 10_000));
}
