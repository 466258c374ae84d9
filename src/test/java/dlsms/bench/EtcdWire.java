package dlsms.bench;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import io.grpc.MethodDescriptor;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * The part of etcd's v3 API that the benchmark needs: three key-value calls and the status. Messages are raw protobuf
 * bytes, and the numbers are etcd's field numbers.
 */
final class EtcdWire {
    static final MethodDescriptor<byte[], byte[]> PUT = method("etcdserverpb.KV/Put");
    static final MethodDescriptor<byte[], byte[]> RANGE = method("etcdserverpb.KV/Range");
    static final MethodDescriptor<byte[], byte[]> TXN = method("etcdserverpb.KV/Txn");
    static final MethodDescriptor<byte[], byte[]> STATUS = method("etcdserverpb.Maintenance/Status");

    private static final int KEY = 1;
    private static final int VALUE = 2;
    private static final int RANGE_SERIALIZABLE = 7;
    private static final int RANGE_COUNT = 4;
    private static final int TXN_COMPARE = 1;
    private static final int TXN_SUCCESS = 2;
    private static final int TXN_SUCCEEDED = 2;
    private static final int COMPARE_TARGET = 2;
    private static final int COMPARE_KEY = 3;
    private static final int COMPARE_CREATE_REVISION = 5;
    private static final int TARGET_CREATE = 1;
    private static final int OPERATION_PUT = 2;
    private static final int HEADER = 1;
    private static final int HEADER_MEMBER = 2;
    private static final int STATUS_LEADER = 4;

    private EtcdWire() {}

    /** Writes the fields of a protobuf message. */
    private interface Fields {
        void write(CodedOutputStream out) throws IOException;
    }

    private static byte[] message(Fields fields) {
        var bytes = new ByteArrayOutputStream();
        var out = CodedOutputStream.newInstance(bytes);
        try {
            fields.write(out);
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static byte[] put(String key, String value) {
        return message(out -> {
            out.writeByteArray(KEY, text(key));
            out.writeByteArray(VALUE, text(value));
        });
    }

    /**
     * Encodes a read of one key.
     *
     * @param serializable whether to read the member's possibly stale local state instead of a linearizable one
     */
    static byte[] range(String key, boolean serializable) {
        return message(out -> {
            out.writeByteArray(KEY, text(key));
            if (serializable) {
                out.writeBool(RANGE_SERIALIZABLE, true);
            }
        });
    }

    /** Encodes a transaction that puts the key only if it is absent, that is, if its create revision is 0. */
    static byte[] create(String key, String value) {
        var compare = message(out -> {
            out.writeEnum(COMPARE_TARGET, TARGET_CREATE);
            out.writeByteArray(COMPARE_KEY, text(key));
            out.writeInt64(COMPARE_CREATE_REVISION, 0);
        });
        var operation = message(out -> out.writeByteArray(OPERATION_PUT, put(key, value)));
        return message(out -> {
            out.writeByteArray(TXN_COMPARE, compare);
            out.writeByteArray(TXN_SUCCESS, operation);
        });
    }

    /** Returns whether the answer to {@link #create} reports success. */
    static boolean created(byte[] answer) {
        return number(answer, TXN_SUCCEEDED) != 0;
    }

    /** Returns the number of keys in the answer to {@link #range}. */
    static long count(byte[] answer) {
        return number(answer, RANGE_COUNT);
    }

    /** Returns whether the member that answered {@link #STATUS} is the leader. */
    static boolean isLeader(byte[] answer) {
        long leader = number(answer, STATUS_LEADER);
        return leader != 0 && leader == number(part(answer, HEADER), HEADER_MEMBER);
    }

    // Returns a numeric field, or 0 if it is absent, as protobuf specifies.
    private static long number(byte[] message, int field) {
        var in = CodedInputStream.newInstance(message);
        try {
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                if (tag == field << 3) {
                    return in.readRawVarint64();
                }
                in.skipField(tag);
            }
            return 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] part(byte[] message, int field) {
        var in = CodedInputStream.newInstance(message);
        try {
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                if (tag == (field << 3 | 2)) {
                    return in.readByteArray();
                }
                in.skipField(tag);
            }
            return new byte[0];
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static MethodDescriptor<byte[], byte[]> method(String name) {
        return MethodDescriptor.<byte[], byte[]>newBuilder(new Bytes(), new Bytes())
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName(name)
                .build();
    }

    private record Bytes() implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] message) {
            return new ByteArrayInputStream(message);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
