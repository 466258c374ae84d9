package dlsms.feature.seats;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Random;
import javax.imageio.ImageIO;

/** Makes picture files for tests. */
public final class SyntheticPictures {

    private SyntheticPictures() {}

    /** Returns random pixels, which can't be compressed. */
    public static byte[] noise(String format, int width, int height, long seed) {
        var image = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
        image.setRGB(0, 0, width, height, new Random(seed).ints(width * height).toArray(), 0, width);
        var file = new ByteArrayOutputStream();
        try {
            ImageIO.write(image, format, file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return file.toByteArray();
    }

    /** Returns a PNG file with this size, which random bytes after its end make up. */
    public static byte[] ofSize(int bytes, long seed) {
        byte[] picture = noise("png", 4, 3, seed);
        byte[] file = new byte[bytes];
        new Random(seed).nextBytes(file);
        System.arraycopy(picture, 0, file, 0, picture.length);
        return file;
    }

    static byte[] firstHalf(byte[] file) {
        return Arrays.copyOf(file, file.length / 2);
    }

    /** Returns the body of a request that uploads the file. */
    public static String upload(byte[] file) {
        return "{\"content\":\"" + Base64.getEncoder().encodeToString(file) + "\"}";
    }
}
