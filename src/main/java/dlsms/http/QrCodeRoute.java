package dlsms.http;

import dlsms.integration.auth.QrCodes;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.regex.Pattern;

/**
 * Serves QR codes for desks and screens. The requesting page supplies the URL to encode, because only the browser knows
 * this site's public address. Must be called on the event loop.
 */
final class QrCodeRoute {

    private static final Pattern URL_PATTERN =
            Pattern.compile("https?://[^\\s/]{1,150}/(?:s/[0-9]{1,10}|#here/[\\w.-]{1,1500})");

    void addTo(Router router) {
        router.get("/code.svg").handler(QrCodeRoute::handle);
    }

    private static void handle(RoutingContext context) {
        String address = context.request().getParam("address", "");
        if (URL_PATTERN.matcher(address).matches()) {
            Responses.sendCacheable(context, "image/svg+xml", ResponseBody.of(QrCodes.toSvg(address)), "max-age=86400");
        } else {
            Responses.sendProblem(
                    context, 400, "BAD_VALUE", "address is not that of a desk or a screen, such as https://HOST/s/7");
        }
    }
}
