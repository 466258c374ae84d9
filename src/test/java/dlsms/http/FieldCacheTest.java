package dlsms.http;

import static org.assertj.core.api.Assertions.assertThat;

import dlsms.wire.v1.Branch;
import org.junit.jupiter.api.Test;

class FieldCacheTest {

    private static final String LONG = "x".repeat(10_000);

    private final FieldCache cache = new FieldCache();

    private static Branch branch(String id, String contact) {
        return Branch.newBuilder().setId(id).setContact(contact).build();
    }

    private BodyPart contactOf(String id, String contact) {
        return cache.encodeParts(branch(id, contact)).get(1);
    }

    @Test
    void differentResponsesShareTheCompressedFormOfAnEqualField() {
        assertThat(contactOf("a", LONG).deflated())
                .isSameAs(contactOf("b", LONG).deflated());
    }

    @Test
    void tagDependsOnEveryFieldButNotOnTheNode() {
        assertThat(cache.encode(branch("a", LONG)).etag())
                .isEqualTo(new FieldCache().encode(branch("a", LONG)).etag())
                .isNotEqualTo(cache.encode(branch("b", LONG)).etag())
                .isNotEqualTo(cache.encode(branch("a", LONG + "y")).etag());
    }

    @Test
    void fullCacheEvictsOnlyFieldsThatAreNotInUse() {
        BodyPart used = contactOf("a", LONG + "used");
        BodyPart unused = contactOf("a", LONG);

        for (int number = 0; number <= FieldCache.CACHED_BYTES_MAX / LONG.length(); number++) {
            contactOf("a", LONG + number);
            assertThat(contactOf("a", LONG + "used")).isSameAs(used);
        }

        assertThat(contactOf("a", LONG)).isNotSameAs(unused);
    }
}
