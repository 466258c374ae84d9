package dlsms.feature.seats;

import static dlsms.feature.seats.SyntheticPictures.noise;
import static dlsms.feature.seats.SyntheticPictures.ofSize;
import static dlsms.feature.seats.SyntheticPictures.upload;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import dlsms.core.model.Picture;
import dlsms.core.model.Scope;
import dlsms.core.model.Seat;
import dlsms.core.model.command.LibraryCommand;
import dlsms.core.model.value.SeatId;
import dlsms.engine.hash.Sha256;
import dlsms.http.JsonCalls;
import dlsms.http.SingleNodeTestBase;
import dlsms.service.Call;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PicturesOverHttpTest extends SingleNodeTestBase {

    private static final String SEAT = "POST /v1/seats/1/picture";

    private JsonCalls staff;
    private String areas;
    private String area;

    @BeforeEach
    void findArea() {
        staff = JsonCalls.staff(node);
        JsonObject seat = staff.get("/v1/seats/1");
        areas = "/v1/branches/" + seat.get("branch").getAsString() + "/areas";
        area = "POST " + areas + "/" + seat.get("area").getAsString() + "/picture";
    }

    private String address(String call, byte[] file) {
        return "/v1/pictures/" + staff.ok(call, upload(file)).get("hash").getAsString();
    }

    private int status(String address) {
        return node.send(node.request(address)).statusCode();
    }

    @Test
    void anybodyGetsTheLargestFileAndMayKeepIt() throws IOException {
        byte[] file = ofSize(Picture.FILE_BYTES_MAX, 1);

        String address = address(area, file);

        HttpResponse<String> head = node.send(node.request(address).HEAD());
        HttpResponse<InputStream> response = node.open(node.request(address));

        assertThat(head.headers().firstValueAsLong("Content-Length")).hasValue(file.length);
        assertThat(response.body().readAllBytes()).isEqualTo(file);
        assertThat(response.headers().firstValue("Content-Type")).contains("image/png");
        assertThat(response.headers().firstValue("Cache-Control").orElseThrow()).endsWith("immutable");
        assertThat(response.headers().firstValue("Content-Security-Policy").orElseThrow())
                .contains("default-src 'none'", "sandbox");
        assertThat(staff.get(areas).toString()).contains("\"width\":4,\"height\":3");
    }

    @Test
    void storedDrawingThatUploadsNowRefuseIsStillServed() {
        String text = "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 1 1'><future/></svg>";
        byte[] file = text.getBytes(StandardCharsets.UTF_8);
        String hash = HexFormat.of().formatHex(Sha256.digest().digest(file));
        var stored = new Picture.Upload(
                new Picture.File(hash, file.length, 1, 1), new Picture.Content("image/svg+xml", ByteBuffer.wrap(file)));
        var command = new LibraryCommand.SetPicture(
                Scope.ALL, Optional.of(new SeatId(1)), new Picture.Change(Optional.of(stored), new TreeMap<>()));
        node.testNode.gateway.change(Call.bySystem("", Duration.ofMinutes(1)), command, Seat.class);

        assertThat(staff.send(SEAT, upload(file)).body()).contains("future", "not allowed");
        staff.ok(SEAT, "{'descriptions':{'en':'Old plan'}}");

        assertThat(node.send(node.request("/v1/pictures/" + hash)).body()).isEqualTo(text);
    }

    @Test
    void fileIsDeletedWhenItsLastUseEnds() {
        byte[] file = noise("jpeg", 40, 30, 1);
        String shared = address(area, file);
        address(SEAT, file);

        String next = address(area, noise("png", 30, 40, 2));
        assertThat(status(shared)).isEqualTo(200);
        staff.ok(SEAT, "{'content':''}");

        assertThat(staff.outcome("GET " + shared, "")).isEqualTo("PICTURE_UNKNOWN");
        assertThat(status(next)).isEqualTo(200);
        assertThat(staff.get("/v1/seats/1").has("picture")).isFalse();
    }

    @Test
    void fileDescriptionsAndPositionChangeIndependently() {
        staff.ok(SEAT, "{'descriptions':{'en':'Bright','PT-br':'Clara'}}");
        address(SEAT, noise("png", 4, 3, 1));
        staff.ok("PATCH /v1/seats/1", "{'position':{'x':10,'y':20}}");
        staff.ok(SEAT, "{'descriptions':{'en':''}}");
        address(area, noise("png", 3, 4, 1));

        JsonObject seat = JsonCalls.student(node, "S9").get("/v1/seats/1");

        assertThat(seat.get("picture").toString()).endsWith("\"height\":3,\"descriptions\":{\"pt-BR\":\"Clara\"}}");
        assertThat(seat.get("position").toString()).isEqualTo("{\"x\":10,\"y\":20}");
    }

    @Test
    void refusalNamesItsCauseAndKeepsThePicture() {
        String before = address(SEAT, noise("png", 4, 3, 1));

        assertThat(staff.send(SEAT, upload(ofSize(Picture.FILE_BYTES_MAX + 1, 1)))
                        .body())
                .contains("pictureBytesMax");
        assertThat(staff.send(SEAT, upload(new byte[] {1, 2})).body()).contains("is not a PNG, JPEG, WebP or SVG");
        assertThat(staff.send(SEAT, "{'descriptions':{'en':'%s'}}".formatted("x".repeat(301)))
                        .body())
                .contains("longer than 300");
        assertThat(staff.send(SEAT, "{'descriptions':{'no tag':'x'}}").statusCode())
                .isEqualTo(400);
        assertThat(staff.outcome("POST /v1/seats/999/picture", "{}")).isEqualTo("SEAT_UNKNOWN");
        assertThat(staff.outcome("POST " + areas + "/Attic/picture", "{}")).isEqualTo("AREA_UNKNOWN");
        assertThat(status("/v1/pictures/" + "é")).isEqualTo(404);
        assertThat(status(before)).isEqualTo(200);
    }

    @Test
    void managerOfAnotherBranchStoresNothing() {
        staff.ok("POST /v1/branches/Annex/seats", "{'area':'Hall'}");
        JsonCalls manager = JsonCalls.account(node, "M1", "{'staff_of':{'role':'MANAGER','branches':['Annex']}}");
        byte[] file = noise("png", 4, 3, 1);

        assertThat(manager.send(SEAT, upload(file)).statusCode()).isEqualTo(403);
        assertThat(manager.send(area, upload(file)).statusCode()).isEqualTo(403);
        manager.ok("POST /v1/branches/Annex/areas/Hall/picture", upload(file));
    }
}
