package dlsms.feature.seats;

import static dlsms.feature.seats.SyntheticPictures.firstHalf;
import static dlsms.feature.seats.SyntheticPictures.noise;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PictureFormatTest {

    private static final String SVG = "<svg xmlns='http://www.w3.org/2000/svg' %s>%s</svg>";

    /** Files of 5 by 3 pixels: lossy, lossless, and lossy with transparency. */
    private static final List<String> WEBP = List.of(
            "52494646240000005745425056503820180000003001009d012a0500030002003425a400037000fefb538000",
            "524946461e000000574542505650384c110000002f0480001007d0842634a1808188e87f0000",
            "524946464800000057454250565038580a00000010000000040000020000414c50480a000000010750c088084444ff03"
                    + "56503820180000003001009d012a0500030002003425a400037000fefb538000");

    private static byte[] svg(String attributes, String content) {
        return SVG.formatted(attributes, content).getBytes(UTF_8);
    }

    private static void assertRefused(byte[] file, String cause) {
        assertThatThrownBy(() -> PictureFormat.of(file))
                .isInstanceOf(ParseException.class)
                .hasMessageContaining(cause);
    }

    @ParameterizedTest
    @ValueSource(strings = {"png", "jpeg"})
    void sizeIsReadAndAnIncompleteFileIsRefused(String format) throws ParseException {
        byte[] file = noise(format, 300, 200, 1);

        assertThat(PictureFormat.of(file)).isEqualTo(new PictureFormat("image/" + format, 300, 200));
        assertRefused(firstHalf(file), "incomplete");
    }

    @Test
    void eachKindOfWebpIsRead() throws ParseException {
        for (String hex : WEBP) {
            byte[] file = HexFormat.of().parseHex(hex);
            assertThat(PictureFormat.of(file)).isEqualTo(new PictureFormat("image/webp", 5, 3));
            assertRefused(firstHalf(file), "incomplete");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "4d4d002a000000080001011200030000000100060000, 20",
        "49492a00080000000100120103000100000008000000, 20",
        "49492a00080000000100120103000100000003000000, 30",
        "49492a00ffff00000100120103000100000008000000, 30"
    })
    void uprightPhotoHasTheSizeThatBrowsersShow(String exif, int width) throws ParseException {
        byte[] photo = noise("jpeg", 30, 20, 1);
        byte[] start = HexFormat.of().parseHex("ffd8ffe1001e457869660000" + exif);
        byte[] file = ByteBuffer.allocate(start.length + photo.length - 2)
                .put(start)
                .put(photo, 2, photo.length - 2)
                .array();

        assertThat(PictureFormat.of(file)).isEqualTo(new PictureFormat("image/jpeg", width, 50 - width));
    }

    @Test
    void smallFileWithTooManyPixelsIsRefused() {
        byte[] file = noise("png", 4, 3, 1);
        ByteBuffer.wrap(file).putInt(16, 70_000).putInt(20, 70_000);

        assertRefused(file, "picturePixelsMax");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "viewBox='0 0 40 20'",
                "viewBox=' -5,-5, .4 2e-1 ' width='100%' height='100%'",
                "width='20cm' height='100mm'",
                "width='800' height='400px' viewBox='0 0 1 1'"
            })
    void drawingKeepsItsProportions(String size) throws ParseException {
        assertThat(PictureFormat.of(svg(size, ""))).isEqualTo(new PictureFormat("image/svg+xml", 4_000, 2_000));
    }

    @Test
    void drawingMayHaveADocumentTypeWithEntitiesButReadsNoOtherFile(@TempDir Path folder)
            throws IOException, ParseException {
        Path other = Files.writeString(folder.resolve("other.xml"), "<script/>");
        String file = """
                <?xml version="1.0" encoding="UTF-16"?>
                <!DOCTYPE svg PUBLIC "-//W3C//DTD SVG 1.1//EN" "%s" [
                  <!ENTITY ns "http://www.w3.org/2000/svg"> <!ENTITY other SYSTEM "%1$s">
                ]>
                <svg xmlns="&ns;" viewBox="0 0 1 1">&other;</svg>""".formatted(other.toUri());

        assertThat(PictureFormat.of(file.getBytes(UTF_16)).width()).isEqualTo(4_000);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<script>alert(1)</script>",
                "<h:script xmlns:h='http://www.w3.org/1999/xhtml'/>",
                "<?xml-stylesheet type='text/xsl' href='#a' title='text/css'?>",
                "<rect onclick='alert(1)'/>",
                "<a href='Java&#10;Script:alert(1)'/>",
                "<metadata><script>alert(1)</script></metadata>"
            })
    void drawingWithAScriptIsRefused(String content) {
        assertRefused(svg("viewBox='0 0 1 1'", content), "contains a script");
    }

    @ParameterizedTest
    @ValueSource(strings = {"frame", "frameset", "iframe", "object", "embed", "meta", "base", "link", "form", "future"})
    void drawingWithAnotherXhtmlElementIsRefusedWhereverItIs(String name) {
        String element = "<h:" + name + " xmlns:h='http://www.w3.org/1999/xhtml'/>";
        for (String place : List.of(
                "%s",
                "<foreignObject>%s</foreignObject>", "<metadata>%s</metadata>", "<data xmlns='urn:x'>%s</data>")) {
            assertRefused(svg("viewBox='0 0 1 1'", place.formatted(element)), "the element <" + name + ">");
        }
    }

    @Test
    void drawingThatOnlyLinksItsPictureIsRefused() throws ParseException {
        String link = "<clipPath><rect/></clipPath><image xmlns:x='http://www.w3.org/1999/xlink' x:href='plan.png'/>";
        assertRefused(svg("viewBox='0 0 1 1'", link), "only links to its picture");
        for (String more : List.of("<path/>", "<image href='data:image/png;base64,'/>")) {
            assertThat(PictureFormat.of(svg("viewBox='0 0 1 1'", link + more)).width())
                    .isEqualTo(4_000);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"handler", "iframe", "future"})
    void drawingWithAnotherSvgElementIsRefused(String name) {
        assertRefused(svg("viewBox='0 0 1 1'", "<metadata/><" + name + "/>"), "the element <" + name + ">");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                // draw.io
                """
                <switch><foreignObject><div xmlns='http://www.w3.org/1999/xhtml'><h1>Floor 2</h1><hr/>
                <font color='red'><b>Quiet</b><br/><span>m<sup>2</sup></span></font><ul><li><a href='#a'>A</a></li></ul>
                <table><tbody><tr><td><img src='data:image/png;base64,'/></td></tr></tbody></table>
                <mjx-container><math xmlns='http://www.w3.org/1998/Math/MathML'><mi>x</mi></math></mjx-container>
                </div></foreignObject><text>Floor 2</text></switch>""",
                // Inkscape
                """
                <namedview xmlns='http://sodipodi.sourceforge.net/DTD/sodipodi-0.dtd'>
                <grid xmlns='http://www.inkscape.org/namespaces/inkscape'/></namedview>
                <metadata><RDF xmlns='http://www.w3.org/1999/02/22-rdf-syntax-ns#'/></metadata>
                <flowRoot><flowRegion><rect/></flowRegion><flowPara>Hall</flowPara></flowRoot>
                <meshgradient><meshrow><meshpatch><stop/></meshpatch></meshrow></meshgradient>""",
                // Illustrator
                """
                <metadata><sfw xmlns='http://ns.adobe.com/SaveForWeb/1.0/'><sliceSourceBounds/></sfw></metadata>
                <switch xmlns:i='http://ns.adobe.com/AdobeIllustrator/10.0/'><foreignObject><i:pgfRef/></foreignObject>
                <g/><i:pgf>AAAA</i:pgf></switch>""",
                // Visio
                """
                <g xmlns:v='http://schemas.microsoft.com/visio/2003/SVGExtensions/'><v:documentProperties/>
                <title>Desk</title><desc>1</desc><text><v:paragraph/><v:tabList/>1</text></g>""",
                // LibreOffice
                """
                <defs xmlns:ooo='http://xml.openoffice.org/svg/export'><g ooo:number-of-slides='1'/>
                <font><font-face/><missing-glyph/><glyph unicode='a'/></font><clipPath><rect/></clipPath></defs>""",
                // Sketch
                """
                <title>Plan</title><desc>Created with Sketch.</desc>
                <filter><feMorphology/><feOffset/><feGaussianBlur/><feColorMatrix/><feMerge><feMergeNode/></feMerge>
                </filter><g xmlns:sketch='http://www.bohemiancoding.com/sketch/ns' sketch:type='MSPage'><mask/></g>""",
                "<metadata><author><name>Ann</name></author></metadata>",
                // Elements that have lost their namespace or their case
                "<author name='Ann'/><namedview showgrid='false'/>",
                "<a><img alt='Licence'/></a><foreignObject><div><b>Hall</b></div></foreignObject>",
                "<text><textpath>Hall</textpath></text>",
                "<foreignObject><input xmlns='http://www.w3.org/1999/xhtml' type='checkbox'/></foreignObject>"
            })
    void drawingMayHaveHtmlLabelsAndItsEditorsMetadata(String content) throws ParseException {
        assertThat(PictureFormat.of(svg("viewBox='0 0 1 1'", content)).mediaType())
                .isEqualTo("image/svg+xml");
    }

    @Test
    void drawingMayHaveManyEntitiesAndDeepGroups() throws ParseException {
        String styles = "<!DOCTYPE svg [<!ENTITY st0 '%s'>]>".formatted("fill:none;".repeat(11));
        String size = "viewBox='0 0 1 1' content='%s'".formatted("&lt;".repeat(110_000));
        String content = "<g>".repeat(200) + "<path style='&st0;'/>".repeat(9_000) + "</g>".repeat(200);

        assertThat(PictureFormat.of((styles + SVG.formatted(size, content)).getBytes(UTF_8))
                        .width())
                .isPositive();
    }

    @Test
    void otherFilesAreRefusedWithTheCause() {
        for (String text : List.of("%PDF-1.7", "GIF89a", "<html></html>", "<svg viewBox='0 0 1 1'/>", "\u00e9")) {
            assertRefused(text.getBytes(UTF_8), "is not a PNG, JPEG, WebP or SVG");
        }
        assertRefused(svg("", ""), "has no size");
        assertRefused(svg("viewBox='0 0 1 1'", "<g>"), "incomplete");
    }

    @Test
    void damagedFileIsReadOrRefused() {
        var random = new Random(1);
        List<byte[]> files = List.of(
                noise("png", 4, 3, 1),
                noise("jpeg", 4, 3, 1),
                HexFormat.of().parseHex(WEBP.getLast()),
                svg("width='2cm' height='1e1' viewBox='0 0 2 1'", "<rect x='1'/>"));
        for (int round = 0; round < 4_000; round++) {
            byte[] file = files.get(round % files.size()).clone();
            random.ints(3, 0, Math.min(file.length, 200)).forEach(at -> file[at] = (byte) random.nextInt());
            try {
                PictureFormat format = PictureFormat.of(file);
                assertThat(Math.min(format.width(), format.height())).isPositive();
            } catch (ParseException e) {
                assertThat(e.getMessage()).startsWith("the ");
            }
        }
    }
}
