package dlsms.core.codec;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import dlsms.core.model.AccountDetails;
import dlsms.core.model.AccountFlag;
import dlsms.core.model.Profile;
import dlsms.core.model.ProfileField;
import dlsms.core.model.SeatDetails;
import dlsms.core.model.SeatQuantity;
import dlsms.core.model.value.NamedField;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads and writes strings, numbers and flags in any protobuf message that has a field for each {@link NamedField}. */
public final class NamedFieldCodec {

    private NamedFieldCodec() {}

    /** Writes an account's string fields and flags. */
    public static void write(AccountDetails account, Message.Builder message) {
        account.flags().forEach(flag -> message.setField(descriptor(message, flag), true));
        for (ProfileField field : ProfileField.values()) {
            String text = account.profile().get(field);
            if (!text.isEmpty()) {
                message.setField(descriptor(message, field), text);
            }
        }
    }

    static Profile readProfile(Message message) {
        return Profile.of(field -> (String) message.getField(descriptor(message, field)));
    }

    public static void write(Map<? extends NamedField, ?> values, Message.Builder message) {
        values.forEach((field, value) -> message.setField(descriptor(message, field), value));
    }

    /**
     * Returns the string fields that are set in the message.
     *
     * @param fields the fields to read
     * @param message the source; in a change request, an empty string clears the old value
     */
    public static <F extends Enum<F> & NamedField> SortedMap<F, String> read(F[] fields, Message message) {
        return read(List.of(fields), message);
    }

    static <F extends Enum<F> & NamedField> SortedMap<F, String> read(List<F> fields, Message message) {
        return read(fields, String.class, message);
    }

    /** Returns the account flags present in the message. A stored record contains only the flags that are true. */
    public static SortedMap<AccountFlag, Boolean> readFlags(Message message) {
        return read(List.of(AccountFlag.values()), Boolean.class, message);
    }

    /** Returns the numeric seat attributes present in the message. */
    public static SortedMap<SeatQuantity, Integer> readQuantities(Message message) {
        return read(List.of(SeatQuantity.values()), Integer.class, message);
    }

    /** Writes all numeric seat attributes, including default values. */
    public static void writeQuantities(SeatDetails details, Message.Builder message) {
        for (SeatQuantity field : SeatQuantity.values()) {
            message.setField(descriptor(message, field), details.quantity(field));
        }
    }

    private static <F extends Enum<F> & NamedField, V> SortedMap<F, V> read(
            List<F> fields, Class<V> type, Message message) {
        var values = new TreeMap<F, V>();
        for (F field : fields) {
            FieldDescriptor descriptor = descriptor(message, field);
            if (message.hasField(descriptor)) {
                values.put(field, type.cast(message.getField(descriptor)));
            }
        }
        return values;
    }

    private static FieldDescriptor descriptor(MessageOrBuilder message, NamedField field) {
        return message.getDescriptorForType().findFieldByName(field.fieldName());
    }
}
