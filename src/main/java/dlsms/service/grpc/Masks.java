package dlsms.service.grpc;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Message;
import dlsms.service.Failure;
import dlsms.service.Result;
import java.util.List;
import java.util.function.Predicate;

/** {@code update_mask}: which fields count of a request that changes something. Without it, those that are set. */
public final class Masks {

    private static final String MASK = "update_mask";

    private Masks() {}

    /** The new values of something of which only one field can be changed. */
    public static <M extends Message> Result<M> only(String field, FieldMask mask, M values) {
        return some(List.of(field), mask, values).map(named -> values);
    }

    /** Returns those of the changeable fields that count, in the order of {@code changeable}. There is at least one. */
    public static Result<List<String>> some(List<String> changeable, FieldMask mask, Message values) {
        List<String> named = mask.getPathsCount() > 0
                ? mask.getPathsList()
                : values.getAllFields().keySet().stream()
                        .map(FieldDescriptor::getName)
                        .toList();
        return !named.isEmpty() && changeable.containsAll(named)
                ? Result.ok(changeable.stream().filter(named::contains).toList())
                : refused(changeable, named);
    }

    /**
     * A request whose own fields are the new values, with only those that its mask names. One that it names and that is
     * not set is emptied.
     */
    @SuppressWarnings("unchecked") public // a message's builder makes messages of its type
    static <M extends Message> Result<M> applied(M request) {
        FieldDescriptor maskField = request.getDescriptorForType().findFieldByName(MASK);
        List<String> named = ((FieldMask) request.getField(maskField)).getPathsList();
        if (named.isEmpty()) {
            return Result.ok(request);
        }
        List<FieldDescriptor> changeable = request.getDescriptorForType().getFields().stream()
                .filter(field -> field.hasPresence() && !field.equals(maskField))
                .toList();
        List<String> names = changeable.stream().map(FieldDescriptor::getName).toList();
        List<String> others =
                named.stream().filter(Predicate.not(names::contains)).toList();
        if (!others.isEmpty()) {
            return refused(names, others);
        }
        Message.Builder counts = request.toBuilder();
        for (FieldDescriptor field : changeable) {
            if (!named.contains(field.getName())) {
                counts.clearField(field);
            } else if (!request.hasField(field) && field.getJavaType() == FieldDescriptor.JavaType.ENUM) {
                return Result.failed(Failure.Invalid.of(
                        Failure.Flaw.BAD_VALUE, field.getName(), field.getName() + " can't be empty"));
            } else if (!request.hasField(field)) {
                counts.setField(field, request.getField(field)); // its default
            }
        }
        return Result.ok((M) counts.build());
    }

    private static <M> Result<M> refused(List<String> changeable, List<String> named) {
        String text = "only " + String.join(", ", changeable) + " can be changed"
                + (named.isEmpty() ? ", and nothing is given" : ", not " + named);
        return Result.failed(Failure.Invalid.of(Failure.Flaw.BAD_VALUE, MASK, text));
    }
}
