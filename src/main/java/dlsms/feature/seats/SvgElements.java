package dlsms.feature.seats;

import java.util.Locale;
import java.util.Set;

/** The elements that an uploaded SVG file may contain. {@link SvgFormat} refuses {@code script} wherever it is. */
final class SvgElements {

    static final String SVG_NAMESPACE = "http://www.w3.org/2000/svg";
    private static final String XHTML_NAMESPACE = "http://www.w3.org/1999/xhtml";

    /** The elements of SVG 1.1 and 2, and those of the drafts that Inkscape writes for text, meshes and hatches. */
    private static final Set<String> SVG = names("""
            svg g defs symbol use switch a view style title desc metadata foreignObject image cursor color-profile
            path rect circle ellipse line polyline polygon marker clipPath mask pattern
            linearGradient radialGradient stop midPointStop solidColor
            mesh meshgradient meshrow meshpatch hatch hatchpath
            text tspan textPath tref textArea tbreak altGlyph altGlyphDef altGlyphItem glyphRef
            flowRoot flowRegion flowRegionBreak flowRegionExclude flowDiv flowPara flowSpan flowLine
            font font-face font-face-src font-face-uri font-face-format font-face-name definition-src
            glyph missing-glyph hkern vkern
            animate animateColor animateMotion animateTransform mpath set discard
            filter feBlend feColorMatrix feComponentTransfer feComposite feConvolveMatrix feDiffuseLighting
            feDisplacementMap feDistantLight feDropShadow feFlood feFuncA feFuncB feFuncG feFuncR feGaussianBlur
            feImage feMerge feMergeNode feMorphology feOffset fePointLight feSpecularLighting feSpotLight feTile
            feTurbulence""");

    /** The elements with which diagram editors, such as draw.io, format a label. */
    private static final Set<String> XHTML = names("""
            html head body title style div p span br wbr hr pre blockquote center font a img figure figcaption
            h1 h2 h3 h4 h5 h6 hgroup header footer main nav section article aside address details summary label
            b i u s em strong small big strike tt sub sup mark del ins nobr code kbd samp var q cite dfn abbr acronym
            time data bdi bdo ruby rb rt rp ul ol li dl dt dd table caption colgroup col thead tbody tfoot tr th td
            input button select optgroup option textarea fieldset legend meter progress""");

    /** Editors' data that real files have outside {@code metadata}, and without its own namespace. */
    private static final Set<String> EDITOR_DATA = names("author namedview grid guide page perspective");

    private SvgElements() {}

    private static Set<String> names(String list) {
        return Set.of(list.toLowerCase(Locale.ROOT).split("\\s+"));
    }

    /** @param isInMetadata whether the element is inside a {@code metadata} element */
    static boolean isAllowed(String namespace, String name, boolean isInMetadata) {
        return switch (namespace) {
            // Some editors write metadata without a namespace of its own, so it inherits that of SVG.
            case SVG_NAMESPACE -> isKnown(name) || isInMetadata;
            case XHTML_NAMESPACE -> isKnown(name);
            // Browsers run nothing in other namespaces, which hold formulas and the editors' own data.
            default -> true;
        };
    }

    /** Accepts a name in the wrong namespace or case, which real files have and browsers ignore. */
    private static boolean isKnown(String name) {
        String lowerCase = name.toLowerCase(Locale.ROOT);
        // A name with a hyphen is a custom element, such as MathJax's. Only a script could give it a behaviour.
        return SVG.contains(lowerCase)
                || XHTML.contains(lowerCase)
                || EDITOR_DATA.contains(lowerCase)
                || name.contains("-");
    }
}
