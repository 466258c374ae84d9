package dlsms.original;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dlsms.http.BadInputException;
import dlsms.http.FieldValues;
import dlsms.http.HttpBinding;
import dlsms.http.MethodCaller;
import dlsms.http.RequestReader;
import dlsms.http.Route;
import dlsms.service.grpc.DirectCalls;
import dlsms.wire.library.Library;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The original system's REST routes. Each route calls a method of the protobuf package {@code library}. */
public final class OriginalRoutes {

    /** The routes in order of precedence: the first one whose path matches handles the request. */
    private static final List<OriginalRoute> ROUTES = List.of(
            route("POST /auth/login", "AuthService/Login", 200)
                    .withRequiredFields("student_id and password are required", "student_id", "password"),
            route("POST /auth/register", "AuthService/Register", 201)
                    .withRequiredFields(
                            "student_id, password, and name are required", "student_id", "password", "name"),
            route("GET /seats", "SeatService/GetSeats", 200).withDefault("available_only", "true"),
            route("GET /seats/{seat_id}", "SeatService/GetSeat", 200),
            route("GET /seats/{seat_id}/availability", "SeatService/CheckAvailability", 200)
                    .withRequiredFields("start_time and end_time are required", "start_time", "end_time"),
            route("GET /branches", "SeatService/GetBranches", 200),
            route("POST /reservations", "ReservationService/CreateReservation", 201)
                    .withRequiredFields(
                            "user_id, seat_id, start_time, and end_time are required",
                            "seat_id",
                            "start_time",
                            "end_time"),
            route("GET /reservations", "ReservationService/ListReservations", 200),
            route("GET /reservations/mine", "ReservationService/GetUserReservations", 200),
            route("GET /reservations/{reservation_id}", "ReservationService/GetReservation", 200),
            route("POST /reservations/{reservation_id}/checkin", "ReservationService/CheckIn", 200),
            route("DELETE /reservations/{reservation_id}", "ReservationService/CancelReservation", 200),
            route("POST /waitlist", "NotifyService/AddToWaitlist", 201),
            route("GET /waitlist/mine", "NotifyService/GetUserWaitlist", 200),
            route("DELETE /waitlist/{waitlist_id}", "NotifyService/RemoveFromWaitlist", 200),
            route("GET /notifications/stream", "NotifyService/WatchNotifications", 200));

    private final MethodCaller methodCaller;

    private OriginalRoutes(MethodCaller methodCaller) {
        this.methodCaller = methodCaller;
    }

    public static List<Route> all(DirectCalls calls) {
        var routes = new OriginalRoutes(MethodCaller.of(calls, OriginalJson::writeResponse, OriginalJson::formatEvent));
        return ROUTES.stream()
                .map(each -> new Route(
                        each.binding(), (context, pathParameters) -> routes.call(each, context, pathParameters)))
                .toList();
    }

    /**
     * A REST route of the original system.
     *
     * @param status the HTTP status of a successful response
     * @param requiredFields the required fields; if any is missing, the request is refused with
     *     {@code missingFieldsMessage}
     * @param defaults the default values for omitted fields
     */
    private record OriginalRoute(
            HttpBinding binding,
            int status,
            List<String> requiredFields,
            String missingFieldsMessage,
            Map<String, String> defaults) {

        OriginalRoute withRequiredFields(String text, String... fields) {
            return new OriginalRoute(binding, status, List.of(fields), text, defaults);
        }

        OriginalRoute withDefault(String field, String value) {
            return new OriginalRoute(binding, status, requiredFields, missingFieldsMessage, Map.of(field, value));
        }

        boolean isMissingRequiredField(Message.Builder request) {
            Descriptor type = request.getDescriptorForType();
            return requiredFields.stream()
                    .map(type::findFieldByName)
                    .anyMatch(field -> request.getField(field).equals(field.getDefaultValue()));
        }
    }

    private static OriginalRoute route(String request, String method, int status) {
        String[] verbAndPath = request.split(" ");
        String[] serviceAndMethod = method.split("/");
        HttpMethod verb = HttpMethod.valueOf(verbAndPath[0]);
        var binding = new HttpBinding(
                Library.getDescriptor().findServiceByName(serviceAndMethod[0]).findMethodByName(serviceAndMethod[1]),
                verb,
                verbAndPath[1],
                verb == HttpMethod.POST ? "*" : "");
        return new OriginalRoute(binding, status, List.of(), "", Map.of());
    }

    private void call(OriginalRoute route, RoutingContext context, Map<String, String> pathParameters) {
        methodCaller.call(route.binding(), route.status(), context, () -> buildRequest(route, context, pathParameters));
    }

    private Message buildRequest(OriginalRoute route, RoutingContext context, Map<String, String> pathParameters) {
        Message.Builder request = methodCaller.emptyRequest(route.binding());
        route.defaults().forEach((name, value) -> setField(request, name, value));
        RequestReader.lenient(request).readBody(context, route.binding());
        context.queryParams()
                .names()
                .forEach(name -> setField(
                        request,
                        name,
                        FieldValues.restorePlusSign(name, context.queryParams().get(name))));
        pathParameters.forEach((field, text) -> setField(request, field, text));
        setField(
                request,
                "after_id",
                Optional.ofNullable(context.request().getHeader("Last-Event-ID"))
                        .orElse(""));
        // Ignore any user_id in the request: the user is always the caller.
        findField(request, "user_id").ifPresent(request::clearField);
        if (route.isMissingRequiredField(request)) {
            throw new BadInputException("", route.missingFieldsMessage());
        }
        return request.build();
    }

    private static void setField(Message.Builder request, String name, String text) {
        if (text.isEmpty()) {
            return;
        }
        findField(request, name).ifPresent(field -> {
            boolean isFlag = field.getJavaType() == FieldDescriptor.JavaType.BOOLEAN;
            request.setField(field, isFlag ? text.equals("true") : FieldValues.parse(field, name, text));
        });
    }

    private static Optional<FieldDescriptor> findField(Message.Builder request, String name) {
        return Optional.ofNullable(request.getDescriptorForType().findFieldByName(name));
    }
}
