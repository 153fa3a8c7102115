//! Exports the cluster diagram as a standalone SVG or PNG file.
//!
//! An exported file cannot use the stylesheet. The figure is therefore rendered off screen, and the
//! styles that the browser computes for each element are written into its attributes.

use super::{SHAPES, Shape, ShareOptions};
use crate::platform::browser::window;
use crate::text::markup::escaped;
use js_sys::{Array, Function, Object, Promise, Reflect};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{
    Blob, CanvasRenderingContext2d, CssStyleDeclaration, Element, HtmlCanvasElement,
    HtmlImageElement,
};

/// The CSS properties that are copied into attributes.
const STYLES: &str = "fill fill-opacity stroke stroke-width stroke-opacity stroke-dasharray \
    stroke-dashoffset stroke-linecap stroke-linejoin paint-order font-size font-weight text-anchor";

/// Converts a figure's markup to a standalone SVG document.
pub(crate) fn export_svg(figure: &str, options: &ShareOptions, title: &str) -> Option<String> {
    let document = window().document()?;
    let page = document.create_element("div").ok()?;
    page.set_class_name(&format!("figure unseen {}", options.picture_theme.unwrap_or_default()));
    page.set_inner_html(figure);
    document.body()?.append_child(&page).ok()?;
    let drawing = standalone_svg(&page, options, title);
    page.remove();
    drawing
}

fn standalone_svg(page: &Element, options: &ShareOptions, title: &str) -> Option<String> {
    let original = page.first_element_child()?;
    let copy: Element = original.clone_node_with_deep(true).ok()?.dyn_into().ok()?;
    inline_child_styles(&original, &copy, &computed(&original)?);
    let styles = computed(page)?;
    let style = |name: &str| escaped(&styles.get_property_value(name).unwrap_or_default());
    let Shape { width, height, .. } = SHAPES[options.shape];
    // `&nbsp;` is the only entity in serialized HTML that XML lacks.
    let inside = copy.inner_html().replace("&nbsp;", "&#160;");
    Some(format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"{}\" width=\"{width}\" height=\"{height}\" \
         font-family=\"{}\" font-size=\"{}\"><title>{}</title><rect width=\"100%\" height=\"100%\" fill=\"{}\"/>{inside}</svg>\n",
        original.get_attribute("viewBox")?,
        style("font-family"),
        style("font-size"),
        escaped(title),
        style("background-color"),
    ))
}

/// Rasterizes an SVG document to a PNG.
pub(crate) async fn rasterize(drawing: String) -> Result<Blob, JsValue> {
    let image = HtmlImageElement::new()?;
    let text = String::from(js_sys::encode_uri_component(&drawing));
    image.set_src(&format!("data:image/svg+xml;charset=utf-8,{text}"));
    JsFuture::from(image.decode()).await?;
    let document = window().document().ok_or(JsValue::NULL)?;
    let canvas: HtmlCanvasElement = document.create_element("canvas")?.dyn_into()?;
    canvas.set_width(image.width());
    canvas.set_height(image.height());
    let context: CanvasRenderingContext2d =
        canvas.get_context("2d")?.ok_or(JsValue::NULL)?.dyn_into()?;
    context.draw_image_with_html_image_element(&image, 0.0, 0.0)?;
    let blob = Promise::new(&mut |done, _| drop(canvas.to_blob(&done)));
    JsFuture::from(blob).await?.dyn_into()
}

/// Copies an SVG document to the clipboard as a PNG.
pub(crate) async fn copy(drawing: String) -> Result<(), JsValue> {
    if !crate::platform::browser::navigator_has("clipboard") {
        return Err("there is no clipboard".into());
    }
    let blob = rasterize(drawing).await?;
    let forms = Object::new();
    Reflect::set(&forms, &"image/png".into(), &blob)?;
    // Look `ClipboardItem` up dynamically, because some browsers lack it.
    let constructor: Function = Reflect::get(&window(), &"ClipboardItem".into())?.dyn_into()?;
    let clipboard_item = Reflect::construct(&constructor, &Array::of1(&forms))?;
    JsFuture::from(window().navigator().clipboard().write(&Array::of1(&clipboard_item))).await?;
    Ok(())
}

fn computed(element: &Element) -> Option<CssStyleDeclaration> {
    window().get_computed_style(element).ok()?
}

/// Walks the children of both trees in step. The next pair is found before a child is styled,
/// because that may remove the child from `copy`.
fn inline_child_styles(original: &Element, copy: &Element, parent_styles: &CssStyleDeclaration) {
    let (mut one, mut other) = (original.first_element_child(), copy.first_element_child());
    while let (Some(original), Some(copy)) = (one, other) {
        one = original.next_element_sibling();
        other = copy.next_element_sibling();
        inline_styles(&original, &copy, parent_styles);
    }
}

/// Writes the styles that differ from the parent's into `copy`. All of [`STYLES`] are inherited.
fn inline_styles(original: &Element, copy: &Element, parent_styles: &CssStyleDeclaration) {
    let Some(styles) = computed(original) else { return };
    let style = |name: &str| styles.get_property_value(name).unwrap_or_default();
    let inherits = |name: &str, value: &str| {
        parent_styles.get_property_value(name).is_ok_and(|inherited| inherited == value)
    };
    if style("display") == "none" {
        copy.remove();
        return;
    }
    for name in STYLES.split(' ') {
        let value = style(name);
        if !inherits(name, &value) {
            let _ = copy.set_attribute(name, &value);
        }
    }
    for name in ["class", "aria-hidden", "data-block"] {
        let _ = copy.remove_attribute(name);
    }
    inline_child_styles(original, copy, &styles);
}
