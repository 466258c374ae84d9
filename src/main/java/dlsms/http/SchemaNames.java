package dlsms.http;

import com.google.protobuf.Descriptors.Descriptor;

/** Names the schemas of the OpenAPI document. */
final class SchemaNames {

    private SchemaNames() {}

    /**
     * Returns the name of the schema that describes a message in responses. For a nested message, the name includes the
     * enclosing message's name.
     */
    static String of(Descriptor message) {
        return message.getFullName()
                .substring(message.getFile().getPackage().length() + 1)
                .replace('.', '_');
    }
}
