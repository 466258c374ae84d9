package dlsms.sample;

import com.google.protobuf.ByteString;
import dlsms.wire.v1.AreaPlan;
import dlsms.wire.v1.PlanShape;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Parses the ASCII drawing of a room. {@code [} and {@code ]} are opposite corners of walls, {@code ~} and {@code !}
 * are windows, {@code =} is a table, and words in capitals are labels. Seats are {@code o} (plain), {@code p} (power),
 * {@code m} (monitor), {@code a} (accessible) and {@code s} (standing). A digit is a group room for that many people,
 * and {@code x} is a closed group room.
 *
 * <p>If a room has a picture, the picture shows everything except the seats and the tables.
 */
final class FloorPlan {

    // The width of one character. All sizes here are in ten-thousandths of the plan.
    private static final int COLUMN_WIDTH = 200;
    private static final int LINE_HEIGHT = 320;
    private static final int TABLE_DEPTH = 220;
    private static final int WINDOW_DEPTH = 70;

    /** The size of the part of the plan that a room's picture covers. It equals the picture's SVG view box. */
    private static final int PICTURE_WIDTH = 4_800;

    private static final int PICTURE_HEIGHT = 6_400;

    private static final Pattern SEAT_PATTERN = Pattern.compile("[opmasx2-9]");
    private static final Pattern SHAPE_PATTERN = Pattern.compile("=+|~+|!|\\[|\\p{Lu}+");

    private final Room room;
    private final List<String> lines;
    private final Optional<URL> pictureUrl;

    FloorPlan(Room room) {
        this.room = room;
        this.lines = room.plan().lines().toList();
        String file = room.area().toLowerCase(Locale.ROOT).replace(' ', '-') + ".svg";
        this.pictureUrl = Optional.ofNullable(FloorPlan.class.getResource(file));
    }

    Optional<ByteString> picture() {
        return pictureUrl.map(file -> {
            try (InputStream content = file.openStream()) {
                return ByteString.readFrom(content);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /**
     * A seat on the plan.
     *
     * @param kind the seat's character in the drawing
     */
    record Desk(String label, char kind, int x, int y, boolean isAtWindow) {

        boolean isClosed() {
            return kind == 'x';
        }

        int capacity() {
            return Character.isDigit(kind) ? kind - '0' : isClosed() ? 6 : 1;
        }
    }

    List<Desk> parseDesks() {
        List<Desk> desks = new ArrayList<>();
        for (int line = 0; line < lines.size(); line++) {
            for (MatchResult seat :
                    SEAT_PATTERN.matcher(lines.get(line)).results().toList()) {
                String label = room.prefix() + (desks.size() + 1);
                int column = seat.start();
                desks.add(new Desk(
                        label,
                        seat.group().charAt(0),
                        scaleX(columnToX(column)),
                        scaleY(lineToY(line)),
                        isAtWindow(column, line)));
            }
        }
        return desks;
    }

    private boolean isAtWindow(int column, int line) {
        return charAt(column, line - 1) == '~'
                || charAt(column, line - 2) == '~'
                || IntStream.of(-4, -2, 2, 4)
                        .anyMatch(step -> charAt(column + step, line) == '!'
                                && (Math.abs(step) == 2 || charAt(column + step / 2, line) == '='));
    }

    AreaPlan parseShapes() {
        List<PlanShape> shapes = new ArrayList<>();
        for (int line = 0; line < lines.size(); line++) {
            for (MatchResult match :
                    SHAPE_PATTERN.matcher(lines.get(line)).results().toList()) {
                boolean isContinuation = match.group().equals("!") && charAt(match.start(), line - 1) == '!';
                if (pictureUrl.isPresent() ? match.group().startsWith("=") : !isContinuation) {
                    shapes.add(parseShape(match.group(), match.start(), line).build());
                }
            }
        }
        return AreaPlan.newBuilder().addAllShapes(shapes).build();
    }

    private PlanShape.Builder parseShape(String text, int column, int line) {
        int left = columnToX(column) - COLUMN_WIDTH * 3 / 4;
        int width = text.length() * COLUMN_WIDTH + COLUMN_WIDTH / 2;
        return switch (text.charAt(0)) {
            case '[' -> parseWalls(column, line);
            case '~' -> createBox(PlanShape.Kind.WALL, left, lineToY(line) - WINDOW_DEPTH / 2, width, WINDOW_DEPTH);
            case '!' -> {
                long length = IntStream.iterate(line, next -> charAt(column, next) == '!', next -> next + 1)
                        .count();
                yield createBox(
                        PlanShape.Kind.WALL,
                        columnToX(column) - WINDOW_DEPTH / 2,
                        lineToY(line) - LINE_HEIGHT / 2,
                        WINDOW_DEPTH,
                        (int) length * LINE_HEIGHT);
            }
            case '=' -> createBox(PlanShape.Kind.TABLE, left, lineToY(line) - TABLE_DEPTH / 2, width, TABLE_DEPTH);
            default ->
                createBox(PlanShape.Kind.LABEL, left, lineToY(line) - TABLE_DEPTH / 2, width, TABLE_DEPTH)
                        .setText(text.charAt(0) + text.substring(1).toLowerCase(Locale.ROOT));
        };
    }

    /**
     * Returns the rectangle of walls whose top left corner is the {@code [} at this position. For inner walls, the
     * opposite corner is the nearest {@code ]} below and to the right. The room's outer walls start at the only
     * {@code [} in the drawing's first line, and always extend to its last line.
     */
    private PlanShape.Builder parseWalls(int column, int line) {
        boolean isOutline = line == 0 && lines.getFirst().lastIndexOf('[') == 0;
        int bottom = isOutline ? lines.size() - 1 : line + 1;
        while (lines.get(bottom).indexOf(']', column + 1) < 0) {
            bottom += 1;
        }
        int right = lines.get(bottom).indexOf(']', column + 1);
        return createBox(
                PlanShape.Kind.WALL,
                columnToX(column),
                lineToY(line),
                columnToX(right) - columnToX(column),
                lineToY(bottom) - lineToY(line));
    }

    private PlanShape.Builder createBox(PlanShape.Kind kind, int x, int y, int width, int height) {
        return PlanShape.newBuilder()
                .setKind(kind)
                .setX(scaleX(x))
                .setY(scaleY(y))
                .setWidth(scaleX(width))
                .setHeight(scaleY(height));
    }

    private int scaleX(int length) {
        return pictureUrl.isPresent() ? length * 10_000 / PICTURE_WIDTH : length;
    }

    private int scaleY(int length) {
        return pictureUrl.isPresent() ? length * 10_000 / PICTURE_HEIGHT : length;
    }

    private char charAt(int column, int line) {
        boolean isInBounds = line >= 0
                && line < lines.size()
                && column >= 0
                && column < lines.get(line).length();
        return isInBounds ? lines.get(line).charAt(column) : ' ';
    }

    private static int columnToX(int column) {
        return (column + 2) * COLUMN_WIDTH;
    }

    private static int lineToY(int line) {
        return (line + 1) * LINE_HEIGHT;
    }
}
