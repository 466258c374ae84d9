/** Pans and zooms a plan by touch, mouse, wheel and keyboard. Panning uses native scrolling, which is the smoothest. */

import { coverSmallSeats, onCoverPressed } from '../../shared/ui/seat-plan.js';

const zoomMax = 3;
const zoomStep = 1.25;
const sharpenDelayMillis = 200;

/**
 * The smallest zoom that is used to fit a plan into its viewport. Seats are then 30 pixels apart; WCAG 2.2 requires 24.
 */
const fitZoomMin = 0.6;

/** The zoom at which a plan that is too wide to fit is used. Seats are then 44 pixels wide. */
const wideInitialZoom = 0.96;

const paddingPixels = 4;

/** The maximum initial zoom, which lets a plan with few seats fill its viewport. */
const initialZoomMax = 2.4;

/** Pans and zooms one plan in its viewport. */
export class PanZoom {
  /** @param {HTMLElement} viewport the viewport @param {() => boolean} isSheetOpen */
  constructor(viewport, isSheetOpen) {
    this.scroller = viewport;
    this.zoom = 1;
    /** @type {import('../../shared/ui/seat-plan.js').Size | undefined} */
    this.size = undefined;
    viewport.addEventListener('wheel', (event) => this.onWheel(event), { passive: false });
    viewport.addEventListener('touchstart', (event) => this.onPinch(event), { passive: true });
    viewport.addEventListener('touchmove', (event) => this.onPinch(event), { passive: false });
    viewport.addEventListener('pointerdown', (event) => this.onDrag(event));
    viewport.addEventListener('keydown', (event) => this.onKey(event));
    viewport.addEventListener('click', (event) => onCoverPressed(event, () => this.zoomTo(wideInitialZoom)));
    // Refit the plan when its viewport is resized. Ignore a change of height alone while a sheet is open: tapping a
    // seat opens a sheet, and refitting would then move the seats under the user's finger.
    new ResizeObserver(
      () => viewport.isConnected && (viewport.offsetWidth !== this.width || !isSheetOpen()) && this.fit(),
    ).observe(viewport, { box: 'border-box' });
  }

  /**
   * Fits the whole plan, or else its width, into the viewport, provided that the seats stay large enough.
   * @param {import('../../shared/ui/seat-plan.js').Size} [size] undefined if the seats are laid out in rows
   */
  show(size) {
    this.size = size;
    this.isFitted = true;
    this.fit();
  }

  fit() {
    this.width = this.scroller.offsetWidth;
    if (this.size && this.isFitted) {
      const widthZoom = (this.scroller.clientWidth - 2 * paddingPixels) / this.size.width;
      const heightZoom = (this.scroller.clientHeight - 2 * paddingPixels) / this.size.height;
      this.applyZoom(
        widthZoom < fitZoomMin
          ? wideInitialZoom
          : Math.min(widthZoom, heightZoom >= fitZoomMin ? heightZoom : zoomStep, initialZoomMax),
      );
    } else if (!this.size) {
      this.floor.removeAttribute('style');
      this.seats.style.transform = '';
      coverSmallSeats(this.floor, 1);
    }
  }

  /**
   * Scrolls a seat to the centre unless it is fully visible.
   * @param {Element | null} seat
   */
  reveal(seat) {
    const [box, viewportBox] = [seat?.getBoundingClientRect(), this.scroller.getBoundingClientRect()];
    if (box && (box.left < viewportBox.left || box.right > viewportBox.right)) {
      this.scroller.scrollLeft += box.left + box.width / 2 - viewportBox.left - viewportBox.width / 2;
    }
    if (box && (box.top < viewportBox.top || box.bottom > viewportBox.bottom)) {
      this.scroller.scrollTop += box.top + box.height / 2 - viewportBox.top - viewportBox.height / 2;
    }
  }

  get floor() {
    return /** @type {HTMLElement} */ (this.scroller.querySelector('.floor'));
  }

  get seats() {
    return /** @type {HTMLElement} */ (this.scroller.querySelector('.room'));
  }

  /** @param {number} zoom */
  applyZoom(zoom) {
    const size = /** @type {{width: number, height: number}} */ (this.size);
    this.zoom = zoom;
    this.floor.style.width = `${size.width * zoom}px`;
    this.floor.style.height = `${size.height * zoom}px`;
    this.seats.style.transform = `scale(${zoom})`;
    // Only the caption gets the property, because the browser would otherwise restyle every seat.
    const caption = /** @type {HTMLElement | null} */ (this.seats.querySelector('[data-caption]'));
    caption?.style.setProperty('--zoom', String(zoom));
    coverSmallSeats(this.floor, zoom);
  }

  /**
   * Sets the zoom, keeping the given point fixed.
   * @param {number} zoom
   * @param {number} [x] relative to the viewport
   * @param {number} [y]
   */
  zoomTo(zoom, x = this.scroller.clientWidth / 2, y = this.scroller.clientHeight / 2) {
    if (!this.size) {
      return;
    }
    const [width, height] = [this.scroller.clientWidth, this.scroller.clientHeight].map(
      (each) => each - 2 * paddingPixels,
    );
    const zoomMin = Math.min(fitZoomMin, width / this.size.width, height / this.size.height);
    const newZoom = Math.min(Math.max(zoom, zoomMin), zoomMax);
    const zoomRatio = newZoom / this.zoom;
    const left = (this.scroller.scrollLeft + x) * zoomRatio - x;
    const top = (this.scroller.scrollTop + y) * zoomRatio - y;
    this.isFitted = false;
    this.useBitmapWhileZooming();
    this.applyZoom(newZoom);
    this.scroller.scrollTo({ left, top, behavior: 'instant' });
  }

  // Lets the browser scale a cached bitmap during zooming, and repaint it sharply afterwards.
  useBitmapWhileZooming() {
    this.seats.style.willChange = 'transform';
    clearTimeout(this.bitmapTimer);
    this.bitmapTimer = setTimeout(() => {
      this.seats.style.willChange = '';
    }, sharpenDelayMillis);
  }

  zoomIn() {
    this.zoomTo(this.zoom * zoomStep);
  }

  zoomOut() {
    this.zoomTo(this.zoom / zoomStep);
  }

  /**
   * Browsers report a touchpad pinch as a wheel event with the control key.
   * @param {WheelEvent} event
   */
  onWheel(event) {
    if (event.ctrlKey && this.size) {
      event.preventDefault();
      const box = this.scroller.getBoundingClientRect();
      this.zoomTo(this.zoom * Math.exp(-event.deltaY / 100), event.clientX - box.left, event.clientY - box.top);
    }
  }

  /** @param {TouchEvent} event */
  onPinch(event) {
    if (event.touches.length !== 2 || !this.size) {
      return;
    }
    const [one, other] = event.touches;
    const distance = Math.hypot(one.clientX - other.clientX, one.clientY - other.clientY);
    if (event.type === 'touchstart') {
      this.pinchStart = { distance, zoom: this.zoom };
    } else if (this.pinchStart) {
      event.preventDefault();
      const box = this.scroller.getBoundingClientRect();
      this.zoomTo(
        (this.pinchStart.zoom * distance) / this.pinchStart.distance,
        (one.clientX + other.clientX) / 2 - box.left,
        (one.clientY + other.clientY) / 2 - box.top,
      );
    }
  }

  /**
   * Pans with the mouse. The browser handles touch scrolling itself.
   * @param {PointerEvent} event
   */
  onDrag(event) {
    if (event.pointerType !== 'mouse' || event.button !== 0) {
      return;
    }
    const { clientX, clientY } = event;
    const { scrollLeft, scrollTop } = this.scroller;
    const move = (/** @type {PointerEvent} */ moveEvent) => {
      this.scroller.scrollLeft = scrollLeft + clientX - moveEvent.clientX;
      this.scroller.scrollTop = scrollTop + clientY - moveEvent.clientY;
    };
    document.addEventListener('pointermove', move);
    document.addEventListener('pointerup', () => document.removeEventListener('pointermove', move), { once: true });
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    const directions = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };
    if (event.key === '+' || event.key === '-') {
      this.zoomTo(event.key === '+' ? this.zoom * zoomStep : this.zoom / zoomStep);
    } else if (event.key in directions) {
      const [x, y] = directions[/** @type {keyof typeof directions} */ (event.key)];
      const nextSeat = this.seatTowards(x, y);
      nextSeat?.focus();
      event.preventDefault();
    }
  }

  /**
   * Returns the nearest seat in a direction. Seats off to the side count as further away.
   * @param {number} x
   * @param {number} y
   */
  seatTowards(x, y) {
    const centreOf = (/** @type {Element | null | undefined} */ each) => {
      const box = (each?.closest('li') ?? this.scroller).getBoundingClientRect();
      return [box.left + box.width / 2, box.top + box.height / 2];
    };
    const [fromX, fromY] = centreOf(document.activeElement);
    let bestDistance = Infinity;
    /** @type {HTMLElement | undefined} */
    let bestSeat;
    for (const each of /** @type {NodeListOf<HTMLElement>} */ (this.scroller.querySelectorAll('.seat'))) {
      const [atX, atY] = centreOf(each);
      const forwardOffset = (atX - fromX) * x + (atY - fromY) * y;
      const sideOffset = Math.abs((atX - fromX) * y) + Math.abs((atY - fromY) * x);
      const distance = forwardOffset + 3 * sideOffset;
      if (forwardOffset > 1 && distance < bestDistance) {
        bestDistance = distance;
        bestSeat = each;
      }
    }
    return bestSeat;
  }
}
