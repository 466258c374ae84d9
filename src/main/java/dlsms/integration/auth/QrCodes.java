package dlsms.integration.auth;

import com.google.zxing.WriterException;
import com.google.zxing.qrcode.decoder.ErrorCorrectionLevel;
import com.google.zxing.qrcode.encoder.ByteMatrix;
import com.google.zxing.qrcode.encoder.Encoder;

/** Draws the QR codes of desks, screens and authenticator apps. */
public final class QrCodes {

    /** The width of the quiet zone, the blank margin around a QR code. */
    private static final int QUIET_ZONE_MODULES = 4;

    private QrCodes() {}

    /** Returns the QR code of a URL as an SVG image. */
    public static String toSvg(String url) {
        ByteMatrix modules = modules(url);
        int size = modules.getWidth() + 2 * QUIET_ZONE_MODULES;
        var darkModulesPath = new StringBuilder();
        for (int y = 0; y < modules.getHeight(); y++) {
            for (int x = 0; x < modules.getWidth(); x++) {
                if (modules.get(x, y) == 1) {
                    darkModulesPath
                            .append('M')
                            .append(x + QUIET_ZONE_MODULES)
                            .append(' ')
                            .append(y + QUIET_ZONE_MODULES)
                            .append("h1v1h-1z");
                }
            }
        }
        return "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 " + size + " " + size
                + "\" shape-rendering=\"crispEdges\"><path fill=\"#fff\" d=\"M0 0h" + size + "v" + size
                + "H0z\"/><path d=\""
                + darkModulesPath + "\"/></svg>";
    }

    private static ByteMatrix modules(String url) {
        try {
            return Encoder.encode(url, ErrorCorrectionLevel.M).getMatrix();
        } catch (WriterException e) {
            throw new IllegalStateException("an address fits", e);
        }
    }
}
