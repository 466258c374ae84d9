/** Renders the page after its state has changed. */

let renderPage = () => {};
let isRenderScheduled = false;

/** @param {() => void} renderer */
export function setRenderer(renderer) {
  renderPage = renderer;
}

/** Schedules a render for the next frame, so that many changes cause only one render. */
export function show() {
  if (!isRenderScheduled) {
    isRenderScheduled = true;
    requestAnimationFrame(() => {
      isRenderScheduled = false;
      renderPage();
    });
  }
}
