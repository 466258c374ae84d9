package dlsms.service.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Descriptors;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.Timestamp;
import dlsms.core.model.value.Permission;
import dlsms.service.methods.MethodRule;
import dlsms.service.methods.MethodRule.Callers;
import dlsms.wire.v1.CreateDeviceKeyRequest;
import dlsms.wire.v1.PresenceServiceGrpc;
import dlsms.wire.v1.ReportPassageRequest;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoMethodDescriptorSupplier;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that every public method has an access rule, which is enforced before the method runs. */
class PublicMethodsTest {

    private static GrpcTestNode loopback;

    @BeforeAll
    static void start(@TempDir Path folder) {
        loopback = GrpcTestNode.withSampleData(folder);
    }

    @AfterAll
    static void stop() {
        loopback.close();
    }

    @Test
    void everyMethodHasAnAccessRule() {
        assertThat(methods())
                .hasSizeGreaterThan(30)
                .allSatisfy(method -> assertThat(GrpcApi.METHOD_RULES.has(method.getFullMethodName()))
                        .as("%s has the option (rule) with a permission in proto/", method.getFullMethodName())
                        .isTrue());
    }

    @Test
    void protectedMethodsRequireAToken() {
        assertThat(methods())
                .filteredOn(method -> callers(method) != Callers.ANYBODY)
                .hasSizeGreaterThan(20)
                .allSatisfy(method -> RefusedCall.of(() -> call(loopback.anonymous(), method))
                        .assertMatches(Code.UNAUTHENTICATED, "TOKEN_REQUIRED", "Authentication token required"));
    }

    @Test
    void unauthenticatedMethodsAreListedInTheManual() throws IOException {
        String manual =
                Files.readString(Path.of("docs/api/api.md")) + Files.readString(Path.of("docs/api/original.md"));
        assertThat(methods())
                .filteredOn(method -> callers(method) == Callers.ANYBODY)
                .filteredOn(method -> !method.getServiceName().startsWith("grpc."))
                .allSatisfy(method -> assertThat(manual).contains("`" + method.getBareMethodName() + "`"));
    }

    @Test
    void gateKeyIsNotAcceptedAsAToken() {
        Caller gate = loopback.anonymous().withToken(gateKey());
        assertThat(methods())
                .filteredOn(method -> callers(method) != Callers.ANYBODY)
                .allSatisfy(method -> RefusedCall.of(() -> call(gate, method))
                        .assertMatches(Code.UNAUTHENTICATED, "TOKEN_INVALID", "Invalid token"));
    }

    @Test
    void gateKeyIsAcceptedOnlyForReportingPassages() {
        String key = gateKey();
        String nonsense = "x".repeat(key.length());
        var accepted = new ArrayList<String>();
        for (MethodDescriptor<?, ?> method : methods()) {
            if (callers(method) == Callers.ANYBODY && method.getServiceName().startsWith("dlsms.v1.")) {
                Descriptors.Descriptor type = ((ProtoMethodDescriptorSupplier) method.getSchemaDescriptor())
                        .getMethodDescriptor()
                        .getInputType();
                type.getFields().stream()
                        .filter(field ->
                                field.getType() == Descriptors.FieldDescriptor.Type.STRING && !field.isRepeated())
                        .filter(field -> answer(method, field, key) != answer(method, field, nonsense))
                        .forEach(field -> accepted.add(field.getFullName()));
            }
        }
        assertThat(accepted).containsExactly("dlsms.v1.ReportPassageRequest.key");
    }

    private static String gateKey() {
        var request = CreateDeviceKeyRequest.newBuilder()
                .setName("Door")
                .setBranch("Main Library")
                .setKind(CreateDeviceKeyRequest.Kind.GATE);
        return PresenceServiceGrpc.newBlockingStub(loopback.staff().channel())
                .createDeviceKey(request.build())
                .getKey();
    }

    /**
     * Sends a request with the text in one field, and returns the status code. A passage request is otherwise valid.
     */
    private static Code answer(MethodDescriptor<?, ?> method, Descriptors.FieldDescriptor field, String text) {
        Message.Builder request = field.getContainingType() == ReportPassageRequest.getDescriptor()
                ? ReportPassageRequest.newBuilder()
                        .setCard("1")
                        .setDirection(ReportPassageRequest.Direction.IN)
                        .setTime(Timestamp.newBuilder()
                                .setSeconds(loopback.testNode.clock.now().getEpochSecond()))
                : DynamicMessage.newBuilder(field.getContainingType());
        try {
            call(
                    loopback.anonymous(),
                    method,
                    request.setField(field, text).build().toByteArray());
            return Code.OK;
        } catch (StatusRuntimeException refused) {
            return refused.getStatus().getCode();
        }
    }

    @Test
    void unknownMethodDefaultsToStaffOnly() {
        assertThat(GrpcApi.METHOD_RULES.of("library.SeatService/Burn"))
                .matches(rule -> rule.callers() == Callers.PERMITTED)
                .extracting(MethodRule::permission)
                .isEqualTo(Optional.of(Permission.FULL));
    }

    private static Callers callers(MethodDescriptor<?, ?> method) {
        return GrpcApi.METHOD_RULES.of(method.getFullMethodName()).callers();
    }

    private static List<? extends MethodDescriptor<?, ?>> methods() {
        return loopback.api.publicServices().stream()
                .flatMap(service -> service.getMethods().stream())
                .map(method -> method.getMethodDescriptor())
                .toList();
    }

    private static void call(Caller caller, MethodDescriptor<?, ?> method) {
        call(caller, method, new byte[0]);
    }

    /** The cast is safe, because the port's method definitions take and return byte streams. */
    @SuppressWarnings("unchecked")
    private static void call(Caller caller, MethodDescriptor<?, ?> method, byte[] request) {
        var bytes = (MethodDescriptor<ByteArrayInputStream, Object>) method;
        ClientCalls.blockingServerStreamingCall(
                        caller.channel(), bytes, CallOptions.DEFAULT, new ByteArrayInputStream(request))
                .hasNext();
    }
}
