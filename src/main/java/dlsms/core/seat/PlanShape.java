package dlsms.core.seat;

/**
 * Something that is drawn on an area's plan. Like seats, in ten-thousandths of the plan's width and height, from the
 * left and from the top.
 *
 * @param text on it; may be empty
 */
public record PlanShape(Kind kind, int x, int y, int width, int height, String text) {

    /** Of one area. */
    public static final int SHAPES_MAX = 500;

    /** The kind of shape. */
    public enum Kind {
        WALL,
        TABLE,
        LABEL
    }

    /** Whether it lies on a plan. */
    public boolean isOnPlan() {
        return x >= 0
                && y >= 0
                && width >= 0
                && height >= 0
                && x <= SeatDetails.Position.MAX - width
                && y <= SeatDetails.Position.MAX - height;
    }

    @Override
    public String toString() {
        return String.join(" ", kind.name(), x + "," + y, width + "x" + height, text)
                .strip();
    }
}
