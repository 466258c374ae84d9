package dlsms.feature.seats;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.util.stream.IntStream;

/** The media type of a picture and its size in pixels, as a browser shows it. The pixels are never decoded. */
record PictureFormat(String mediaType, int width, int height) {

    private static final long PIXELS_MAX = 32_000_000;

    private static final String DAMAGED_MESSAGE = "the picture is damaged or incomplete";

    private static final int JPEG_START_OF_SCAN = 0xDA;
    private static final int JPEG_EXIF = 0xE1;
    private static final int EXIF_ORIENTATION = 0x0112;

    /** @throws ParseException with a message for the caller, if the file is refused */
    static PictureFormat of(byte[] file) throws ParseException {
        String text = new String(file, StandardCharsets.ISO_8859_1);
        ByteBuffer bytes = ByteBuffer.wrap(file);
        PictureFormat format;
        try {
            if (text.startsWith("\u0089PNG\r\n")) {
                require(text.startsWith("IHDR", 12) && text.contains("IEND"));
                format = new PictureFormat("image/png", bytes.getInt(16), bytes.getInt(20));
            } else if (text.startsWith("\u00FF\u00D8\u00FF")) {
                format = parseJpeg(bytes, text);
            } else if (text.startsWith("RIFF") && text.startsWith("WEBP", 8)) {
                format = parseWebp(bytes.order(ByteOrder.LITTLE_ENDIAN), text);
            } else {
                return SvgFormat.of(file);
            }
        } catch (IndexOutOfBoundsException e) {
            throw new ParseException(DAMAGED_MESSAGE, 0);
        }
        require(format.width > 0 && format.height > 0);
        if ((long) format.width * format.height > PIXELS_MAX) {
            throw new ParseException(
                    "the picture has more than " + PIXELS_MAX + " pixels (picturePixelsMax): scale it down", 0);
        }
        return format;
    }

    private static void require(boolean isWellFormed) throws ParseException {
        if (!isWellFormed) {
            throw new ParseException(DAMAGED_MESSAGE, 0);
        }
    }

    /** Walks through the segments before the image data (ITU-T T.81, annex B). */
    private static PictureFormat parseJpeg(ByteBuffer bytes, String text) throws ParseException {
        int width = 0;
        int height = 0;
        boolean isRotated = false;
        int offset = 2;
        while (text.charAt(offset + 1) != JPEG_START_OF_SCAN) {
            int marker = text.charAt(offset + 1);
            require(text.charAt(offset) == 0xFF);
            if (marker >= 0xC0 && marker <= 0xC2) { // the frame headers that browsers support
                height = bytes.getChar(offset + 5);
                width = bytes.getChar(offset + 7);
            } else if (marker == JPEG_EXIF && text.startsWith("Exif", offset + 4)) {
                isRotated = isRotated(bytes.slice(offset + 10, bytes.getChar(offset + 2) - 8));
            }
            offset += marker == 0xFF ? 1 : 2 + bytes.getChar(offset + 2);
        }
        require(text.indexOf("\u00FF\u00D9", offset) > 0);
        return new PictureFormat("image/jpeg", isRotated ? height : width, isRotated ? width : height);
    }

    /** Returns whether the Exif data rotates the picture by 90 degrees, as in portrait photos. */
    private static boolean isRotated(ByteBuffer exif) {
        try {
            exif.order(exif.get(0) == 'I' ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
            int directory = exif.getInt(4);
            return IntStream.range(0, exif.getChar(directory))
                    .map(entry -> directory + 2 + 12 * entry)
                    .anyMatch(offset -> exif.getChar(offset) == EXIF_ORIENTATION && exif.getChar(offset + 8) >= 5);
        } catch (IndexOutOfBoundsException e) {
            return false; // browsers ignore damaged metadata too
        }
    }

    /** Reads the first chunk (RFC 9649). */
    private static PictureFormat parseWebp(ByteBuffer bytes, String text) throws ParseException {
        require(Integer.toUnsignedLong(bytes.getInt(4)) + 8 <= bytes.limit());
        String type = "image/webp";
        return switch (text.substring(12, 16)) {
            case "VP8 " -> new PictureFormat(type, bytes.getChar(26) & 0x3FFF, bytes.getChar(28) & 0x3FFF);
            case "VP8L" ->
                new PictureFormat(type, (bytes.getInt(21) & 0x3FFF) + 1, (bytes.getInt(21) >> 14 & 0x3FFF) + 1);
            case "VP8X" -> new PictureFormat(type, (bytes.getInt(23) >>> 8) + 1, (bytes.getInt(26) >>> 8) + 1);
            default -> throw new ParseException(DAMAGED_MESSAGE, 0);
        };
    }
}
