package dlsms.core.storage;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import dlsms.core.codec.CorruptDataException;
import dlsms.wire.command.RequestRecord;
import java.io.IOException;

/**
 * The lookup fields of a remembered request. They are read without decoding the rest of the record, because startup
 * reads a whole day's requests, possibly millions.
 */
record RequestLookupFields(int idHash, long index, long stampMicros) {

    /** @throws CorruptDataException if the record isn't what was written under this key */
    static RequestLookupFields decode(byte[] key, byte[] record) {
        var payload = Frame.verifyAndGetPayload(ColumnFamily.REQUESTS, key, record);
        int idHash = 0;
        long index = 0;
        long stampMicros = 0;
        try {
            var in = CodedInputStream.newInstance(record, payload.position(), payload.remaining());
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                switch (WireFormat.getTagFieldNumber(tag)) {
                    case RequestRecord.INDEX_FIELD_NUMBER -> index = in.readInt64();
                    case RequestRecord.STAMP_FIELD_NUMBER -> stampMicros = in.readInt64();
                    case RequestRecord.ID_HASH_FIELD_NUMBER -> idHash = in.readFixed32();
                    default -> in.skipField(tag);
                }
            }
        } catch (IOException e) {
            throw new CorruptDataException("a remembered request can't be decoded: " + e.getMessage(), e);
        }
        return new RequestLookupFields(idHash, index, stampMicros);
    }
}
