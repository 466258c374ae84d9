package dlsms.http;

import com.google.zxing.WriterException;
import com.google.zxing.qrcode.decoder.ErrorCorrectionLevel;
import com.google.zxing.qrcode.encoder.ByteMatrix;
import com.google.zxing.qrcode.encoder.Encoder;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.regex.Pattern;

/**
 * Serves QR codes for desks and screens. The requesting page supplies the URL to encode, because only the browser knows
 * this site's public address. Must be called on the event loop.
 */
final class DeskCodes {

    private static final Pattern ADDRESS =
            Pattern.compile("https?://[^\\s/]{1,150}/(?:s/[0-9]{1,10}|#here/[\\w.-]{1,1500})");

    /** The width of the quiet zone, the blank margin around a QR code. */
    private static final int QUIET_ZONE = 4;

    void addTo(Router router) {
        router.get("/code.svg").handler(DeskCodes::show);
    }

    private static void show(RoutingContext context) {
        String address = context.request().getParam("address", "");
        if (ADDRESS.matcher(address).matches()) {
            Responses.cacheable(context, "image/svg+xml", EncodedMessage.of(picture(address)), "max-age=86400");
        } else {
            Responses.problem(
                    context, 400, "BAD_VALUE", "address is not that of a desk or a screen, such as https://HOST/s/7");
        }
    }

    private static String picture(String address) {
        ByteMatrix modules = modules(address);
        int size = modules.getWidth() + 2 * QUIET_ZONE;
        var dark = new StringBuilder();
        for (int y = 0; y < modules.getHeight(); y++) {
            for (int x = 0; x < modules.getWidth(); x++) {
                if (modules.get(x, y) == 1) {
                    dark.append('M')
                            .append(x + QUIET_ZONE)
                            .append(' ')
                            .append(y + QUIET_ZONE)
                            .append("h1v1h-1z");
                }
            }
        }
        return "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 " + size + " " + size
                + "\" shape-rendering=\"crispEdges\"><path fill=\"#fff\" d=\"M0 0h" + size + "v" + size
                + "H0z\"/><path d=\""
                + dark + "\"/></svg>";
    }

    private static ByteMatrix modules(String address) {
        try {
            return Encoder.encode(address, ErrorCorrectionLevel.M).getMatrix();
        } catch (WriterException e) {
            throw new IllegalStateException("an address fits", e);
        }
    }
}
