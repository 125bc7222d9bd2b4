#include "litigation/template_render.h"

#include "base/text.h"
#include "litigation/template_line_joining.h"
#include "litigation/template_value_source_tracking.h"
#include "litigation/suit_data_model.h"

static const struct bytes unknown = BYTES_LIT("不详"), box = BYTES_LIT("□"), tick = BYTES_LIT("☑");

void template_renderer_fini(struct template_renderer *w)
{
    buf_fini(&w->out);
    buf_fini(&w->sources);
    buf_fini(&w->pointers);
}

static enum gz_err fail_with_template_error(struct template_renderer *w, struct bytes excerpt,
                                            const char *message)
{
    *w->error = (struct template_error){0, excerpt, message};
    return GZ_MALFORMED;
}

static enum gz_err render_placeholders_and_sections(struct template_renderer    *w,
                                                    const struct template_scope *s,
                                                    struct bytes                 text);

static bool is_upper(uint8_t c)
{
    return c >= 'A' && c <= 'Z';
}

/* Returns the length of the name at the start of the text, such as LATER or contract.title. */
static size_t length_of_leading_identifier(struct bytes text)
{
    size_t n = 0;
    while (n < text.n &&
           (is_upper(text.p[n]) || (text.p[n] >= 'a' && text.p[n] <= 'z') || text.p[n] == '_' ||
            (text.p[n] >= '0' && text.p[n] <= '9') || text.p[n] == '.'))
        n++;
    return n;
}

static struct bytes text_from_offset(struct bytes text, size_t offset)
{
    return bytes_slice(text, offset, text.n);
}

/* --- rendering the reusable snippets that a template inserts by name -------------------------- */

static const struct line_join_options as_lines = {0};

static enum gz_err render_snippet_by_name(struct template_renderer    *w,
                                          const struct template_scope *s, struct bytes name,
                                          const struct line_join_options *join_options)
{
    const struct template_text_snippet *t = document_template_find_snippet(w->template_file, name);
    const size_t                        from = w->out.n;
    if (t == NULL) return fail_with_template_error(w, name, "没有这个名称的文字");
    TRY(render_placeholders_and_sections(w, s, t->text));
    return rendered_lines_sort_and_join(&w->out, from, join_options, w->arena);
}

/* Renders one of the template's snippets only to count its lines, and discards the output. */
static enum gz_err count_rendered_snippet_lines(struct template_renderer    *w,
                                                const struct template_scope *s, struct bytes name,
                                                size_t *n)
{
    const size_t from = w->out.n;
    w->condition_depth++;
    TRY(render_snippet_by_name(w, s, name, &as_lines));
    w->condition_depth--;
    *n = w->out.n > from;
    for (size_t i = from; i < w->out.n; i++) *n += w->out.p[i] == '\n';
    w->out.n = from;
    return GZ_OK;
}

/* --- parsing and evaluating the conditions in a template -------------------------------------- */

/* Parses what follows the name in a condition such as "kind=firm trader", "type=TYPES" or
 * "notes>3". */
static enum gz_err parse_condition_comparison(struct template_renderer *w, struct bytes test,
                                              struct template_condition *q)
{
    if (test.n == 0) return GZ_OK;
    const struct bytes rest = text_from_offset(test, 1);
    if (test.p[0] == '>' && text_to_u64(rest, PAPER_ROWS_MAX, &q->threshold) == GZ_OK) return GZ_OK;
    if (test.p[0] != '=' || rest.n == 0)
        return fail_with_template_error(w, test, "条件应写作 名称、名称=值 或 名称>数");
    const struct template_text_snippet *t = document_template_find_snippet(w->template_file, rest);
    q->accepted_values = t == NULL ? rest : t->text;
    const bool is_lost = t == NULL && is_upper(rest.p[0]) && !bytes_eq(q->path, BYTES_LIT("row"));
    return is_lost ? fail_with_template_error(w, rest, "没有这个名称的文字") : GZ_OK;
}

static enum gz_err evaluate_condition_text(struct template_renderer    *w,
                                           const struct template_scope *s, struct bytes condition,
                                           bool *out)
{
    const bool is_not = bytes_starts(condition, BYTES_LIT("not "));
    if (is_not) condition = text_from_offset(condition, 4);
    const size_t              n = length_of_leading_identifier(condition);
    struct template_condition q = {.path = bytes_slice(condition, 0, n)};
    bool                      is_known = true;
    TRY(parse_condition_comparison(w, text_from_offset(condition, n), &q));
    if (n > 0 && is_upper(q.path.p[0])) {
        size_t lines;
        TRY(count_rendered_snippet_lines(w, s, q.path, &lines));
        *out = lines > q.threshold;
    } else if (bytes_eq(q.path, BYTES_LIT("row")))
        *out = spaced_list_contains_word(q.accepted_values, w->first_cell);
    else *out = template_condition_is_true(s, &q, &is_known);
    if (!is_known) return fail_with_template_error(w, condition, "此处没有这个名称");
    *out ^= is_not;
    return GZ_OK;
}

/* --- rendering a template's sections once for each item of a list ----------------------------- */

static enum gz_err visit_each_list_item(const struct template_scope               *s,
                                        const struct template_field_lookup_result *f,
                                        template_section_visitor visit, void *ctx)
{
    const struct suit_struct_array *list = template_lookup_value_address(f);
    struct template_scope           inner = {s, f->field_schema->group, list->first, 1};
    for (; inner.item_number <= list->n;
         inner.item_number++, inner.values += f->field_schema->group->size)
        TRY(visit(ctx, &inner));
    return GZ_OK;
}

enum gz_err template_section_for_each(struct template_renderer *w, const struct template_scope *s,
                                      struct bytes section_head, template_section_visitor visit,
                                      void *ctx)
{
    const bool is_name = section_head.n > 0 &&
                         length_of_leading_identifier(section_head) == section_head.n &&
                         !is_upper(section_head.p[0]);
    const struct template_field_lookup_result f = is_name
                                                      ? template_scope_look_up(s, section_head)
                                                      : (struct template_field_lookup_result){0};
    bool                                      is_true;
    if (f.field_schema != NULL && f.field_schema->group != NULL) {
        const struct template_scope inner = {s, f.field_schema->group, NULL, 1};
        if (w->is_dry_run) return visit(ctx, &inner);
        if (f.parent_struct == NULL) return GZ_OK;
        if (f.field_schema->type == FACT_LIST) return visit_each_list_item(s, &f, visit, ctx);
        const struct template_scope group = {
            s, f.field_schema->group, *(const uint8_t *const *)template_lookup_value_address(&f),
            0};
        return group.values == NULL ? GZ_OK : visit(ctx, &group);
    }
    TRY(evaluate_condition_text(w, s, section_head, &is_true));
    return is_true || w->is_dry_run ? visit(ctx, s) : GZ_OK;
}

struct section_render_state {
    struct template_renderer *renderer;
    struct bytes              text, separator;
    size_t                    items_written; /* the number of items that produced output */
};

static enum gz_err render_section_item(void *ctx, const struct template_scope *s)
{
    struct section_render_state *p = ctx;
    const size_t                 before = p->renderer->out.n;
    if (p->items_written > 0) TRY(buf_add(&p->renderer->out, p->separator));
    const size_t from = p->renderer->out.n;
    TRY(render_placeholders_and_sections(p->renderer, s, p->text));
    if (p->renderer->out.n > from) p->items_written++;
    else p->renderer->out.n = before;
    return GZ_OK;
}

/* Renders a conditional or repeated section of a template, written as "[head: text]". `section` is
 * the text inside the brackets. */
static enum gz_err render_template_section(struct template_renderer    *w,
                                           const struct template_scope *s, struct bytes section)
{
    const size_t colon = bytes_find(section, ':');
    if (colon == section.n)
        return fail_with_template_error(w, section, "[ 后应有条件或列表和冒号 :");
    struct bytes head = bytes_slice(section, 0, colon), text = text_from_offset(section, colon + 1);
    if (text.n > 0 && text.p[0] == ' ') text = text_from_offset(text, 1);
    const size_t                n = length_of_leading_identifier(head);
    struct section_render_state p = {w, text, text_from_offset(head, n), 0};
    const bool                  is_joined =
        n > 0 && p.separator.n > 0 && (p.separator.p[0] >= 0x80 || p.separator.p[0] == '\n');
    if (is_joined) head = bytes_slice(head, 0, n);
    else p.separator.n = 0;
    return template_section_for_each(w, s, head, render_section_item, &p);
}

/* --- rendering a template's placeholders and checkboxes --------------------------------------- */

static enum gz_err record_source_fields_of_rendered_value(
    struct template_renderer *w, const struct template_field_lookup_result *f)
{
    return w->condition_depth > 0 || f->parent_struct == NULL
               ? GZ_OK
               : template_value_append_source_json_pointers(f, &w->sources);
}

static enum gz_err look_up_value_and_record_its_source(struct template_renderer            *w,
                                                       const struct template_scope         *s,
                                                       struct bytes                         name,
                                                       struct template_field_lookup_result *out)
{
    *out = template_scope_look_up(s, name);
    if (out->field_schema == NULL) return fail_with_template_error(w, name, "此处没有这个名称");
    return record_source_fields_of_rendered_value(w, out);
}

static enum gz_err begin_tagging_value_with_source_fields(
    struct template_renderer *w, const struct template_field_lookup_result *f)
{
    w->pointers.n = 0;
    TRY(template_value_append_source_json_pointers(f, &w->pointers));
    return append_marker_naming_value_source_fields(buf_bytes(&w->pointers), &w->out);
}

static struct bytes text_for_missing_value(const struct document_template *form)
{
    const struct template_text_snippet *own =
        document_template_find_snippet(form, BYTES_LIT("unknown"));
    return own == NULL ? unknown : own->text;
}

/* Renders the value of a field. A missing value is written as 不详 (unknown), because a judge
 * cannot tell a blank from an oversight. */
static enum gz_err render_field_value(struct template_renderer *w, const struct template_scope *s,
                                      struct bytes name)
{
    struct template_field_lookup_result f;
    TRY(look_up_value_and_record_its_source(w, s, name, &f));
    if (f.field_schema->type == FACT_GROUP || f.field_schema->type == FACT_TRUTH)
        return fail_with_template_error(w, name, "这不是可以填写的值，请用 [名称: …] 或 {□名称}");
    const bool is_marked = f.parent_struct != NULL && w->condition_depth == 0;
    if (is_marked) TRY(begin_tagging_value_with_source_fields(w, &f));
    const size_t from = w->out.n;
    if (f.parent_struct != NULL)
        TRY(suit_field_append_display_text(f.field_schema, template_lookup_value_address(&f),
                                           &w->out));
    if (w->out.n == from) TRY(buf_add(&w->out, text_for_missing_value(w->template_file)));
    return is_marked ? append_marker_ending_template_value(&w->out) : GZ_OK;
}

/* Renders a placeholder such as "{@on}": a hidden date by which the rendered line is later
 * sorted. */
static enum gz_err render_hidden_date_sort_key(struct template_renderer    *w,
                                               const struct template_scope *s, struct bytes name)
{
    struct template_field_lookup_result f;
    TRY(look_up_value_and_record_its_source(w, s, name, &f));
    if (f.field_schema->type != FACT_DATE)
        return fail_with_template_error(w, name, "{@ } 中应为日期");
    const struct date d = f.parent_struct == NULL
                              ? (struct date){0}
                              : *(const struct date *)template_lookup_value_address(&f);
    return buf_addf(&w->out, "%c%04d%02d%02d", FORM_DATED, d.year, d.month, d.day);
}

/* Renders a placeholder such as "{□type: TYPES}" as a row of checkboxes, one for each word in the
 * template's snippet TYPES. The box whose word equals the value of the field `type` is ticked. */
static enum gz_err render_checkbox_per_choice(struct template_renderer    *w,
                                              const struct template_scope *s, struct bytes name,
                                              struct bytes text_name)
{
    const struct template_text_snippet *t =
        document_template_find_snippet(w->template_file, text_name);
    struct template_field_lookup_result f;
    TRY(look_up_value_and_record_its_source(w, s, name, &f));
    if (t == NULL || f.field_schema->type != FACT_TEXT)
        return fail_with_template_error(w, text_name, "没有这个名称的文字");
    const struct bytes value = f.parent_struct == NULL
                                   ? (struct bytes){0}
                                   : *(const struct bytes *)template_lookup_value_address(&f);
    size_t             from = 0;
    for (size_t i = 0; i <= t->text.n; i++) {
        const bool is_end = i == t->text.n || t->text.p[i] == ' ' || t->text.p[i] == '\n';
        if (!is_end) continue;
        const struct bytes word = bytes_slice(t->text, from, i);
        TRY(buf_add(&w->out, word));
        if (word.n > 0) TRY(buf_add(&w->out, bytes_eq(word, value) ? tick : box));
        if (i < t->text.n) TRY(buf_add_byte(&w->out, t->text.p[i]));
        from = i + 1;
    }
    return GZ_OK;
}

static enum gz_err render_checkbox(struct template_renderer *w, const struct template_scope *s,
                                   struct bytes placeholder)
{
    const size_t colon = bytes_find(placeholder, ':');
    if (colon + 2 <= placeholder.n)
        return render_checkbox_per_choice(w, s, bytes_slice(placeholder, 0, colon),
                                          text_from_offset(placeholder, colon + 2));
    bool                                      is_ticked;
    const struct bytes                        plain = bytes_starts(placeholder, BYTES_LIT("not "))
                                                          ? text_from_offset(placeholder, 4)
                                                          : placeholder;
    const struct template_field_lookup_result f =
        template_scope_look_up(s, bytes_slice(plain, 0, length_of_leading_identifier(plain)));
    TRY(evaluate_condition_text(w, s, placeholder, &is_ticked));
    if (f.field_schema != NULL) TRY(record_source_fields_of_rendered_value(w, &f));
    return buf_add(&w->out, is_ticked ? tick : box);
}

static enum gz_err render_item_number(struct template_renderer *w, const struct template_scope *s)
{
    size_t number = w->row_number;
    for (; number == 0 && s != NULL; s = s->outer) number = s->item_number;
    return buf_addf(&w->out, "%zu", number);
}

/* Renders a template's placeholder, given as the text between its braces. */
static enum gz_err render_placeholder(struct template_renderer *w, const struct template_scope *s,
                                      struct bytes placeholder)
{
    if (bytes_starts(placeholder, box))
        return render_checkbox(w, s, text_from_offset(placeholder, box.n));
    if (placeholder.n == 0) return fail_with_template_error(w, placeholder, "{ } 中没有名称");
    if (placeholder.p[0] == '@')
        return render_hidden_date_sort_key(w, s, text_from_offset(placeholder, 1));
    if (bytes_eq(placeholder, BYTES_LIT("#"))) return render_item_number(w, s);
    if (bytes_eq(placeholder, BYTES_LIT("proof"))) return buf_add(&w->out, w->evidence_numbers);
    if (!is_upper(placeholder.p[0])) return render_field_value(w, s, placeholder);
    const size_t             n = length_of_leading_identifier(placeholder);
    struct line_join_options joint = {n < placeholder.n, false, text_from_offset(placeholder, n)};
    if (joint.is_joined && (placeholder.p[n] == '+' || placeholder.p[n] == '#')) {
        joint.is_numbered = placeholder.p[n] == '#';
        joint.separator = text_from_offset(placeholder, n + 1);
    }
    return render_snippet_by_name(w, s, bytes_slice(placeholder, 0, n), &joint);
}

/* --- rendering a template's text with all its placeholders and sections ----------------------- */

/* Returns the index of the bracket that closes the [ or { at text[from], or text.n if none does. */
static size_t find_closing_bracket(struct bytes text, size_t from)
{
    size_t open = 0;
    for (size_t i = from; i < text.n; i++) {
        const uint8_t c = text.p[i];
        open += c == '[' || c == '{';
        open -= c == ']' || c == '}';
        if (open == 0) return i;
    }
    return text.n;
}

static enum gz_err render_placeholders_and_sections(struct template_renderer    *w,
                                                    const struct template_scope *s,
                                                    struct bytes                 text)
{
    w->bytes_processed += text.n;
    if (w->depth == PAPER_NESTING_MAX || w->bytes_processed > PAPER_WORK_MAX)
        return fail_with_template_error(w, text, "文字存在循环引用");
    if (w->out.n > PAPER_CELL_MAX) return GZ_LIMIT;
    w->depth++;
    for (size_t i = 0; i < text.n; i++) {
        const uint8_t c = text.p[i];
        if (c == ']' || c == '}')
            return fail_with_template_error(w, text_from_offset(text, i), "多出的 ] 或 }");
        if (c != '[' && c != '{') {
            TRY(buf_add_byte(&w->out, c));
            continue;
        }
        const size_t end = find_closing_bracket(text, i);
        if (end == text.n)
            return fail_with_template_error(w, text_from_offset(text, i), "没有结束的 [ 或 {");
        const struct bytes inside = bytes_slice(text, i + 1, end);
        TRY(c == '[' ? render_template_section(w, s, inside) : render_placeholder(w, s, inside));
        i = end;
    }
    w->depth--;
    return GZ_OK;
}

enum gz_err template_render_text(struct template_renderer *w, const struct template_scope *s,
                                 struct bytes text)
{
    const size_t from = w->out.n;
    w->depth = 0;
    TRY(render_placeholders_and_sections(w, s, text));
    return rendered_lines_sort_and_join(&w->out, from, &as_lines, w->arena);
}
