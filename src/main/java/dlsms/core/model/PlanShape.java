package dlsms.core.model;

/**
 * A shape on an area's floor plan. As for seats, coordinates are in ten-thousandths of the plan's width and height,
 * from the top left corner.
 *
 * @param text the label on the shape; may be empty
 */
public record PlanShape(Kind kind, int x, int y, int width, int height, String text) {

    /** The maximum number of shapes per area. */
    public static final int SHAPES_MAX = 500;

    public enum Kind {
        WALL,
        TABLE,
        LABEL
    }

    /** Returns whether the shape lies within the bounds of the plan. */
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
