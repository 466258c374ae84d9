/** Pans and zooms a plan by touch, mouse, wheel and keyboard. Panning uses native scrolling, which is the smoothest. */

import { centreSeats } from '../../room.js';

const zoomMax = 3;
const zoomStep = 1.25;
const sharpenDelayMillis = 200;

/**
 * The smallest zoom that is used to fit a plan into its viewport. Seats are then 30 pixels apart; WCAG 2.2 requires 24.
 */
const fitZoomMin = 0.6;

/** The initial zoom of a plan that is too wide to fit. Seats are then 44 pixels wide. */
const wideInitialZoom = 0.96;

const paddingPixels = 4;

/** The maximum initial zoom, which lets a plan with few seats fill its viewport. */
const initialZoomMax = 2.4;

/** Pans and zooms one plan in its viewport. */
export class Moves {
  /** @param {HTMLElement} viewport the viewport @param {() => boolean} isSheetOpen */
  constructor(viewport, isSheetOpen) {
    this.hall = viewport;
    this.zoom = 1;
    /** @type {import('../../room.js').PlanSize | undefined} */
    this.size = undefined;
    viewport.addEventListener('wheel', (event) => this.wheel(event), { passive: false });
    viewport.addEventListener('touchstart', (event) => this.pinch(event), { passive: true });
    viewport.addEventListener('touchmove', (event) => this.pinch(event), { passive: false });
    viewport.addEventListener('pointerdown', (event) => this.drag(event));
    viewport.addEventListener('keydown', (event) => this.key(event));
    // Refit the plan when its viewport is resized. Ignore a change of height alone while a sheet is open: tapping a
    // seat opens a sheet, and refitting would then move the seats under the user's finger.
    new ResizeObserver(
      () => viewport.isConnected && (viewport.offsetWidth !== this.width || !isSheetOpen()) && this.fit(),
    ).observe(viewport, { box: 'border-box' });
  }

  /**
   * Fits the whole plan, or else its width, into the viewport, provided that the seats stay large enough.
   * @param {import('../../room.js').PlanSize} [size] undefined if the seats are laid out in rows
   */
  show(size) {
    this.size = size;
    this.isFitted = true;
    this.fit();
  }

  fit() {
    this.width = this.hall.offsetWidth;
    if (this.size && this.isFitted) {
      const width = this.hall.clientWidth - 2 * paddingPixels;
      // If the whole picture is too wide, try to fit only the part that contains the seats.
      const part = width / this.size.width < fitZoomMin ? (this.size.seats ?? this.size) : this.size;
      const widthZoom = width / part.width;
      const heightZoom = (this.hall.clientHeight - 2 * paddingPixels) / part.height;
      this.apply(
        widthZoom < fitZoomMin
          ? wideInitialZoom
          : Math.min(widthZoom, heightZoom >= fitZoomMin ? heightZoom : zoomStep, initialZoomMax),
      );
      centreSeats(this.hall, this.size, this.zoom);
    } else if (!this.size) {
      this.floor.removeAttribute('style');
      this.seats.style.transform = '';
    }
  }

  /**
   * Scrolls a seat to the centre unless it is fully visible.
   * @param {Element | null} seat
   */
  reveal(seat) {
    const [box, viewportBox] = [seat?.getBoundingClientRect(), this.hall.getBoundingClientRect()];
    if (box && (box.left < viewportBox.left || box.right > viewportBox.right)) {
      this.hall.scrollLeft += box.left + box.width / 2 - viewportBox.left - viewportBox.width / 2;
    }
    if (box && (box.top < viewportBox.top || box.bottom > viewportBox.bottom)) {
      this.hall.scrollTop += box.top + box.height / 2 - viewportBox.top - viewportBox.height / 2;
    }
  }

  get floor() {
    return /** @type {HTMLElement} */ (this.hall.querySelector('.floor'));
  }

  get seats() {
    return /** @type {HTMLElement} */ (this.hall.querySelector('.room'));
  }

  /** @param {number} zoom */
  apply(zoom) {
    const size = /** @type {{width: number, height: number}} */ (this.size);
    this.zoom = zoom;
    this.floor.style.width = `${size.width * zoom}px`;
    this.floor.style.height = `${size.height * zoom}px`;
    this.seats.style.transform = `scale(${zoom})`;
  }

  /**
   * Sets the zoom, keeping the given point fixed.
   * @param {number} zoom
   * @param {number} [x] relative to the viewport
   * @param {number} [y]
   */
  to(zoom, x = this.hall.clientWidth / 2, y = this.hall.clientHeight / 2) {
    if (!this.size) {
      return;
    }
    const { clientWidth, clientHeight } = this.hall;
    const zoomMin = Math.min(fitZoomMin, clientWidth / this.size.width, clientHeight / this.size.height);
    const newZoom = Math.min(Math.max(zoom, zoomMin), zoomMax);
    const zoomRatio = newZoom / this.zoom;
    const left = (this.hall.scrollLeft + x) * zoomRatio - x;
    const top = (this.hall.scrollTop + y) * zoomRatio - y;
    this.isFitted = false;
    this.useBitmapWhileZooming();
    this.apply(newZoom);
    this.hall.scrollTo({ left, top, behavior: 'instant' });
  }

  // Lets the browser scale a cached bitmap during zooming, and repaint it sharply afterwards.
  useBitmapWhileZooming() {
    this.seats.style.willChange = 'transform';
    clearTimeout(this.sharpen);
    this.sharpen = setTimeout(() => {
      this.seats.style.willChange = '';
    }, sharpenDelayMillis);
  }

  closer() {
    this.to(this.zoom * zoomStep);
  }

  further() {
    this.to(this.zoom / zoomStep);
  }

  /**
   * Browsers report a touchpad pinch as a wheel event with the control key.
   * @param {WheelEvent} event
   */
  wheel(event) {
    if (event.ctrlKey && this.size) {
      event.preventDefault();
      const box = this.hall.getBoundingClientRect();
      this.to(this.zoom * Math.exp(-event.deltaY / 100), event.clientX - box.left, event.clientY - box.top);
    }
  }

  /** @param {TouchEvent} event */
  pinch(event) {
    if (event.touches.length !== 2 || !this.size) {
      return;
    }
    const [one, other] = event.touches;
    const distance = Math.hypot(one.clientX - other.clientX, one.clientY - other.clientY);
    if (event.type === 'touchstart') {
      this.pinched = { distance, zoom: this.zoom };
    } else if (this.pinched) {
      event.preventDefault();
      const box = this.hall.getBoundingClientRect();
      this.to(
        (this.pinched.zoom * distance) / this.pinched.distance,
        (one.clientX + other.clientX) / 2 - box.left,
        (one.clientY + other.clientY) / 2 - box.top,
      );
    }
  }

  /**
   * Pans with the mouse. The browser handles touch scrolling itself.
   * @param {PointerEvent} event
   */
  drag(event) {
    if (event.pointerType !== 'mouse' || event.button !== 0) {
      return;
    }
    const { clientX, clientY } = event;
    const { scrollLeft, scrollTop } = this.hall;
    const move = (/** @type {PointerEvent} */ moveEvent) => {
      this.hall.scrollLeft = scrollLeft + clientX - moveEvent.clientX;
      this.hall.scrollTop = scrollTop + clientY - moveEvent.clientY;
    };
    document.addEventListener('pointermove', move);
    document.addEventListener('pointerup', () => document.removeEventListener('pointermove', move), { once: true });
  }

  /** @param {KeyboardEvent} event */
  key(event) {
    const directions = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] };
    if (event.key === '+' || event.key === '-') {
      this.to(event.key === '+' ? this.zoom * zoomStep : this.zoom / zoomStep);
    } else if (event.key in directions) {
      const [x, y] = directions[/** @type {keyof typeof directions} */ (event.key)];
      const nextSeat = this.next(x, y);
      nextSeat?.focus();
      event.preventDefault();
    }
  }

  /**
   * Returns the nearest seat in a direction. Seats off to the side count as further away.
   * @param {number} x
   * @param {number} y
   */
  next(x, y) {
    const centreOf = (/** @type {Element | null | undefined} */ each) => {
      const box = (each?.closest('li') ?? this.hall).getBoundingClientRect();
      return [box.left + box.width / 2, box.top + box.height / 2];
    };
    const [fromX, fromY] = centreOf(document.activeElement);
    let bestDistance = Infinity;
    /** @type {HTMLElement | undefined} */
    let bestSeat;
    for (const each of /** @type {NodeListOf<HTMLElement>} */ (this.hall.querySelectorAll('.seat'))) {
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
