package dlsms.http;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dlsms.core.model.value.ReservationId;
import dlsms.core.model.value.SeatId;
import dlsms.service.LocalTimeResolver;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the seat, reservation or branch that a request refers to. Relies on these fields having the same names in all
 * requests.
 */
final class RequestSubjects {

    private RequestSubjects() {}

    static LocalTimeResolver.Subject of(Message request) {
        return new LocalTimeResolver.Subject(
                find(request, "seat_id", Integer.class).map(SeatId::new),
                find(request, "reservation_id", Integer.class).map(ReservationId::new),
                find(request, "branch", String.class));
    }

    /**
     * Finds a field by name, first in the message itself and then in its nested messages. Searches only the first
     * element of a repeated field.
     */
    private static <T> Optional<T> find(Message message, String name, Class<T> type) {
        Map<FieldDescriptor, Object> presentFields = message.getAllFields();
        return presentFields.entrySet().stream()
                .filter(each -> each.getKey().getName().equals(name))
                .map(Map.Entry::getValue)
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .or(() -> presentFields.values().stream()
                        .map(value -> value instanceof List<?> list ? list.getFirst() : value)
                        .filter(Message.class::isInstance)
                        .flatMap(part -> find((Message) part, name, type).stream())
                        .findFirst());
    }
}
