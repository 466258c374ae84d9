package dlsms.http;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.EnumDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.DescriptorProtos.ServiceDescriptorProto;
import com.google.protobuf.DescriptorProtos.SourceCodeInfo.Location;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The comments of the .proto files, keyed by the full name of the documented element. The build stores them in a
 * resource.
 */
final class ApiComments {

    private static final String RESOURCE = "/dlsms/api/v1.binpb";

    private final Map<String, String> comments = new HashMap<>();

    static ApiComments read() {
        var all = new ApiComments();
        try (InputStream file = ApiComments.class.getResourceAsStream(RESOURCE)) {
            FileDescriptorSet.parseFrom(file).getFileList().forEach(all::add);
        } catch (IOException e) {
            throw new UncheckedIOException(RESOURCE + " can't be read", e);
        }
        return all;
    }

    /** Returns the comment of the named element, or an empty string if it has none. */
    String commentOf(String fullName) {
        return comments.getOrDefault(fullName, "");
    }

    private void add(FileDescriptorProto file) {
        Map<List<Integer>, String> commentsByPath = file.getSourceCodeInfo().getLocationList().stream()
                .filter(Location::hasLeadingComments)
                .collect(Collectors.toMap(Location::getPathList, ApiComments::text, (one, other) -> one));
        var fileScope = new ProtoElement(commentsByPath, file.getPackage(), List.of());
        for (int i = 0; i < file.getServiceCount(); i++) {
            ServiceDescriptorProto service = file.getService(i);
            ProtoElement scope = fileScope.child(FileDescriptorProto.SERVICE_FIELD_NUMBER, i, service.getName());
            for (int j = 0; j < service.getMethodCount(); j++) {
                scope.child(
                        ServiceDescriptorProto.METHOD_FIELD_NUMBER,
                        j,
                        service.getMethod(j).getName());
            }
        }
        for (int i = 0; i < file.getMessageTypeCount(); i++) {
            add(fileScope, FileDescriptorProto.MESSAGE_TYPE_FIELD_NUMBER, i, file.getMessageType(i));
        }
        for (int i = 0; i < file.getEnumTypeCount(); i++) {
            add(fileScope, FileDescriptorProto.ENUM_TYPE_FIELD_NUMBER, i, file.getEnumType(i));
        }
    }

    private void add(ProtoElement parent, int fieldNumber, int index, DescriptorProto message) {
        ProtoElement scope = parent.child(fieldNumber, index, message.getName());
        for (int i = 0; i < message.getFieldCount(); i++) {
            scope.child(
                    DescriptorProto.FIELD_FIELD_NUMBER, i, message.getField(i).getName());
        }
        for (int i = 0; i < message.getNestedTypeCount(); i++) {
            add(scope, DescriptorProto.NESTED_TYPE_FIELD_NUMBER, i, message.getNestedType(i));
        }
        for (int i = 0; i < message.getEnumTypeCount(); i++) {
            add(scope, DescriptorProto.ENUM_TYPE_FIELD_NUMBER, i, message.getEnumType(i));
        }
    }

    private static void add(ProtoElement parent, int fieldNumber, int index, EnumDescriptorProto type) {
        ProtoElement values = parent.child(fieldNumber, index, type.getName());
        for (int i = 0; i < type.getValueCount(); i++) {
            values.child(
                    EnumDescriptorProto.VALUE_FIELD_NUMBER, i, type.getValue(i).getName());
        }
    }

    private static String text(Location location) {
        return location.getLeadingComments().strip().replaceAll("\\s*\\n\\s*", " ");
    }

    /** A named protobuf element, such as a service or message, that may contain other elements. */
    private final class ProtoElement {

        private final Map<List<Integer>, String> commentsByPath;
        private final String name;
        private final List<Integer> path;

        ProtoElement(Map<List<Integer>, String> commentsByPath, String name, List<Integer> path) {
            this.commentsByPath = commentsByPath;
            this.name = name;
            this.path = path;
            comments.put(name, commentsByPath.getOrDefault(path, ""));
        }

        ProtoElement child(int fieldNumber, int index, String childName) {
            var childPath = new java.util.ArrayList<>(path);
            childPath.addAll(List.of(fieldNumber, index));
            return new ProtoElement(commentsByPath, name + "." + childName, List.copyOf(childPath));
        }
    }
}
