package dlsms.pages;

import java.awt.image.BufferedImage;
import java.awt.image.IndexColorModel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Random;
import javax.imageio.ImageIO;

/** Generates the files that librarians upload. */
final class SamplePictures {

    static final int DRAWING_WIDTH = 3_000;
    static final int DRAWING_HEIGHT = 2_000;

    /** The number of desks in the drawing. */
    static final int DESKS = 54;

    /** An APP1 segment that turns a JPEG picture clockwise by a quarter. */
    private static final byte[] EXIF_UPRIGHT =
            HexFormat.of().parseHex("ffe100224578696600004d4d002a00000008000101120003000000010006000000000000");

    private SamplePictures() {}

    static int deskX(int desk) {
        return 900 + desk % 9 * 120 + desk % 9 / 3 * 70;
    }

    static int deskY(int desk) {
        return 480 + desk / 18 * 400 + desk / 9 % 2 * 210;
    }

    /** Returns an architect's drawing in SVG: black on transparent, with hatching, shelves, labels and dark areas. */
    static String drawing() {
        var svg = new StringBuilder("""
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 3000 2000" fill="none" stroke="#000"
                    stroke-width="3" font-family="sans-serif" font-size="44">
                  <pattern id="tiles" width="40" height="40" patternUnits="userSpaceOnUse">
                    <path d="M0 0l40 40M40 0L0 40" stroke-width="1"/></pattern>
                  <rect x="780" y="330" width="1340" height="1330" fill="url(#tiles)"/>
                  <rect x="1230" y="330" width="440" height="560" fill="#223"/>
                  <rect x="1670" y="1180" width="450" height="480" fill="#d9534f"/>
                  <rect x="2300" y="1200" width="580" height="680" fill="#9cd3b0"/>
                  <path d="M1400 1880H120V120H2880V1880H1650M2300 120V700M2300 880V1880M2300 1200H2880M700 120V800"
                    stroke-width="24"/>
                  <path d="M1400 1880V1630A250 250 0 0 1 1650 1880M2600 800h200v200h-200zl200 200m0-200l-200 200"/>
                """);
        String label = "<text x='%d' y='%d' fill='#000' stroke='none'>%s</text>";
        for (int line = 0; line < 14; line++) {
            svg.append("<path d='M2400 %dh400'/>".formatted(200 + line * 36))
                    .append("<path d='M180 %dh420v50h-420zm140 0v50m140-50v50'/>".formatted(200 + line * 118))
                    .append("<path d='M%d 40V1960' stroke-dasharray='30 8 4 8' stroke-width='1'/>"
                            .formatted(200 + line * 200))
                    .append(label.formatted(210 + line * 200, 80, "2." + (10 + line)));
        }
        for (int desk = 0; desk < DESKS; desk++) {
            int top = deskY(desk) + (desk / 9 % 2 == 0 ? 65 : -105);
            svg.append("<circle cx='%d' cy='%d' r='40'/>".formatted(deskX(desk), deskY(desk)))
                    .append("<rect x='%d' y='%d' width='120' height='40' fill='#c9a66b'/>"
                            .formatted(deskX(desk) - 60, top));
        }
        return svg.append(label.formatted(1_150, 260, "READING ROOM 2.04 · 412 m²"))
                .append(label.formatted(2_480, 1_560, "Help desk"))
                .append(label.formatted(2_660, 1_070, "Lift"))
                .append(label.formatted(1_700, 1_820, "Entrance"))
                .append("</svg>")
                .toString();
    }

    /** Returns a PNG file with black lines on transparent, which has more pixels than the server accepts. */
    static byte[] scan() throws IOException {
        var black = new byte[2];
        var colours = new IndexColorModel(1, 2, black, black, black, 0);
        var image = new BufferedImage(10_000, 4_000, BufferedImage.TYPE_BYTE_BINARY, colours);
        for (int x = 500; x < image.getWidth(); x += 500) {
            for (int pixel = 0; pixel < 20 * image.getHeight(); pixel++) {
                image.getRaster().setSample(x + pixel % 20, pixel / 20, 0, 1);
            }
        }
        return encoded(image, "png");
    }

    /** Returns a grainy JPEG file of a window, a wall and a table. Its pixels lie on their side, as from a phone. */
    static byte[] photo() throws IOException {
        var image = new BufferedImage(3_000, 4_000, BufferedImage.TYPE_INT_RGB);
        var grain = new Random(1);
        var row = new int[image.getWidth()];
        for (int y = 0; y < image.getHeight(); y++) {
            for (int x = 0; x < row.length; x++) {
                boolean isMiddle = y > 800 && y < 3_200;
                int colour = x > 2_000 ? 0x687080 : x > 1_700 ? 0xB08850 : x > 500 && isMiddle ? 0x90B8D8 : 0xD0CCC0;
                row[x] = colour + grain.nextInt(32) * 0x010101;
            }
            image.getRaster().setDataElements(0, y, row.length, 1, row);
        }
        byte[] jpeg = encoded(image, "jpeg");
        var file = new ByteArrayOutputStream();
        file.write(jpeg, 0, 2);
        file.write(EXIF_UPRIGHT);
        file.write(jpeg, 2, jpeg.length - 2);
        return file.toByteArray();
    }

    private static byte[] encoded(BufferedImage image, String format) throws IOException {
        var file = new ByteArrayOutputStream();
        ImageIO.write(image, format, file);
        return file.toByteArray();
    }
}
