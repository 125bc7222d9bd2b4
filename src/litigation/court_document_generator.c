#include "litigation/court_document_generator.h"

#include "litigation/joint_exhibit.h"
#include "litigation/security_wording.h"
#include "litigation/template_value_source_tracking.h"
#include "litigation/template_render.h"
#include "litigation/suit_claim_amounts.h"

/* --- finding and loading templates ------------------------------------------------------------ */

static const char complaints[] = "forms/complaint-";

static const char *const files[] = {
    [PAPER_COMPLAINT] = complaints,      [PAPER_ELEMENTS] = "forms/elements",
    [PAPER_EVIDENCE] = "forms/evidence", [PAPER_INTEREST] = "forms/interest",
    [PAPER_LETTER] = "forms/letters",    [PAPER_FILING] = "forms/filing",
    [PAPER_FILED] = "forms/filed",       [PAPER_SITE] = "forms/site",
};

/* Sets *version to the part of the file's name between `prefix` and ".txt". Returns false if the
 * name does not begin with `prefix`. */
static bool parse_template_file_version(const struct embedded_file *f, const char *prefix,
                                        struct bytes *version)
{
    const struct bytes name = bytes_str(f->name), start = bytes_str(prefix);
    if (!bytes_starts(name, start)) return false;
    *version = bytes_slice(name, start.n, name.n - 4);
    return true;
}

static const struct embedded_file *find_built_in_template(const char  *name_prefix,
                                                          struct bytes version)
{
    struct bytes v;
    for (size_t i = 0; i < paper_forms_n; i++)
        if (parse_template_file_version(&paper_forms[i], name_prefix, &v) && bytes_eq(v, version))
            return &paper_forms[i];
    return NULL;
}

struct bytes built_in_template_text(const char *name)
{
    return find_built_in_template(name, (struct bytes){0})->content;
}

bool complaint_template_has_version(struct bytes version)
{
    return find_built_in_template(complaints, version) != NULL;
}

enum gz_err complaint_template_append_version_list(struct buf *out)
{
    struct bytes v;
    const size_t from = out->n;
    for (size_t i = 0; i < paper_forms_n; i++) {
        if (!parse_template_file_version(&paper_forms[i], complaints, &v)) continue;
        if (out->n > from) TRY(buf_add_str(out, "、"));
        TRY(buf_add(out, v));
    }
    return GZ_OK;
}

struct bytes complaint_template_newest_version(void)
{
    struct bytes newest = {0}, v;
    for (size_t i = 0; i < paper_forms_n; i++)
        if (parse_template_file_version(&paper_forms[i], complaints, &v) &&
            bytes_cmp(v, newest) > 0)
            newest = v;
    return newest;
}

enum gz_err document_template_load(enum court_document_kind kind, struct bytes version,
                                   struct bytes custom_text, struct arena *arena,
                                   struct document_template *out, struct template_error *error)
{
    struct document_template    form = {0};
    const struct embedded_file *texts = find_built_in_template("forms/texts", (struct bytes){0});
    if (kind != PAPER_COMPLAINT) version.n = 0;
    const struct embedded_file *file = find_built_in_template(files[kind], version);
    if (file == NULL && custom_text.n == 0) return GZ_MISSING;
    TRY(document_template_parse(texts->content, arena, &form, error));
    TRY(document_template_parse(custom_text.n > 0 ? custom_text : file->content, arena, &form,
                                error));
    *out = form;
    return GZ_OK;
}

/* --- rendering a document's rows -------------------------------------------------------------- */

struct document_build_state {
    struct template_renderer   renderer;
    struct arena              *arena;
    /* The suit's exhibits (suit_exhibit). The list is empty while a template is only validated. */
    struct suit_struct_array   evidence;
    const struct template_row *template_row; /* the template row being rendered */
    /* The first cell (key) of the previous row, so that rows with the same key can be numbered. */
    struct bytes               previous_key;
    size_t                     row_number;
    struct buf                 rows, evidence_text;
    /* Where data from the suit appears in the text of the current row, as an array of struct
     * suit_value_location_in_cell. */
    struct buf                 spans;
};

static void document_build_state_fini(struct document_build_state *m)
{
    template_renderer_fini(&m->renderer);
    buf_fini(&m->rows);
    buf_fini(&m->evidence_text);
    buf_fini(&m->spans);
}

static enum gz_err copy_text_to_arena(struct document_build_state *build, struct bytes text,
                                      struct bytes *out)
{
    uint8_t *p = arena_alloc(build->arena, text.n);
    if (p == NULL) return GZ_MEMORY;
    if (text.n > 0) memcpy(p, text.p, text.n);
    *out = (struct bytes){p, text.n};
    return GZ_OK;
}

static enum gz_err render_document_cell(struct document_build_state *build,
                                        const struct template_scope *scope, size_t cell,
                                        struct bytes text, struct bytes *out)
{
    build->renderer.out.n = 0;
    TRY(template_render_text(&build->renderer, scope, text));
    TRY(extract_value_source_markers_from_cell(cell, build->arena, &build->renderer.out,
                                               &build->spans));
    return copy_text_to_arena(build, buf_bytes(&build->renderer.out), out);
}

/* Returns the name of the party that a document row is about, or of the owner if the row is about
 * an asset. Returns an empty text if the row is about nobody. */
static struct bytes party_name_of_document_row(const struct template_scope *scope)
{
    static const struct bytes names[] = {BYTES_LIT("owner"), BYTES_LIT("name")};
    for (size_t i = 0; i < COUNT_OF(names) && scope->outer != NULL && scope->values != NULL; i++) {
        const struct suit_field_schema *f = suit_schema_find_field(scope->schema, names[i]);
        if (f != NULL) return *(const struct bytes *)(const void *)(scope->values + f->offset);
    }
    return (struct bytes){0};
}

/* Finds the exhibits that prove the current row. Sets *numbers to their numbers, such as "2,5", and
 * gives the renderer the same list as Chinese display text. */
static enum gz_err find_evidence_numbers_for_row(struct document_build_state *build,
                                                 const struct template_scope *scope,
                                                 struct bytes                *numbers)
{
    const struct suit_exhibit *e = build->evidence.first;
    const struct bytes         about = party_name_of_document_row(scope);
    build->renderer.out.n = build->evidence_text.n = 0;
    for (size_t i = 0; i < build->evidence.n; i++) {
        if (!spaced_list_contains_word(build->template_row->evidence_kinds, e[i].kind) &&
            !(e[i].has_guarantee && spaced_list_contains_word(build->template_row->evidence_kinds,
                                                              BYTES_LIT("guarantee"))))
            continue;
        const struct bytes whose = e[i].party != NULL ? e[i].party->name : e[i].about;
        if (about.n > 0 && whose.n > 0 && !security_wording_has_owner(about, whose) &&
            !joint_exhibit_has_signer(&e[i], about))
            continue;
        const bool is_first = build->evidence_text.n == 0;
        TRY(buf_addf(&build->renderer.out, "%s%llu", is_first ? "" : ",",
                     (unsigned long long)e[i].number));
        TRY(buf_addf(&build->evidence_text, "%s证据%llu", is_first ? "" : "、",
                     (unsigned long long)e[i].number));
    }
    if (build->evidence_text.n == 0) TRY(buf_add_str(&build->evidence_text, "无"));
    build->renderer.evidence_numbers = buf_bytes(&build->evidence_text);
    return copy_text_to_arena(build, buf_bytes(&build->renderer.out), numbers);
}

static enum gz_err store_suit_value_locations_in_row(struct document_build_state *m,
                                                     struct court_document_row   *row)
{
    struct suit_value_location_in_cell *marks = arena_alloc(m->arena, m->spans.n);
    if (marks == NULL) return GZ_MEMORY;
    if (m->spans.n > 0) memcpy(marks, m->spans.p, m->spans.n);
    row->value_origins = marks;
    row->value_origins_n = m->spans.n / sizeof *marks;
    return GZ_OK;
}

static enum gz_err render_document_row(void *ctx, const struct template_scope *scope)
{
    struct document_build_state *m = ctx;
    const struct template_row   *line = m->template_row;
    struct court_document_row    row = {.cells_n = line->cells_n};
    m->row_number = bytes_eq(line->cells[0], m->previous_key) ? m->row_number + 1 : 1;
    m->previous_key = line->cells[0];
    m->renderer.sources.n = m->spans.n = 0;
    TRY(find_evidence_numbers_for_row(m, scope, &row.evidence_numbers));
    m->renderer.row_number = m->row_number;
    TRY(render_document_cell(m, scope, 0, line->cells[0], &row.cells[0]));
    m->renderer.row_number = 0;
    m->renderer.first_cell = row.cells[0];
    for (size_t i = 1; i < line->cells_n; i++)
        TRY(render_document_cell(m, scope, i, line->cells[i], &row.cells[i]));
    TRY(store_suit_value_locations_in_row(m, &row));
    TRY(copy_text_to_arena(m, buf_bytes(&m->renderer.sources), &row.source_json_pointers));
    if (m->rows.n / sizeof row == PAPER_ROWS_MAX) return GZ_LIMIT;
    return buf_add(&m->rows, (struct bytes){(const uint8_t *)&row, sizeof row});
}

static enum gz_err render_row_for_each_item(void *ctx, const struct template_scope *scope)
{
    struct document_build_state *m = ctx;
    return m->template_row->inner_list_or_condition.n == 0
               ? render_document_row(m, scope)
               : template_section_for_each(&m->renderer, scope,
                                           m->template_row->inner_list_or_condition,
                                           render_document_row, m);
}

static enum gz_err render_all_template_rows(struct document_build_state *build,
                                            const struct template_scope *scope)
{
    for (build->template_row = build->renderer.template_file->rows; build->template_row != NULL;
         build->template_row = build->template_row->next) {
        const enum gz_err e =
            build->template_row->outer_list_or_condition.n == 0
                ? render_document_row(build, scope)
                : template_section_for_each(&build->renderer, scope,
                                            build->template_row->outer_list_or_condition,
                                            render_row_for_each_item, build);
        if (e == GZ_MALFORMED) build->renderer.error->line = build->template_row->line_number;
        TRY(e);
    }
    return GZ_OK;
}

/* --- rendering title, header, footer and column headings -------------------------------------- */

static enum gz_err render_title_header_or_footer(struct document_build_state *build,
                                                 const struct template_scope *scope,
                                                 const char *name, struct bytes *out)
{
    const struct template_text_snippet *t =
        document_template_find_snippet(build->renderer.template_file, bytes_str(name));
    if (t == NULL) return GZ_OK;
    const enum gz_err e = render_document_cell(build, scope, 0, t->text, out);
    if (e == GZ_MALFORMED) build->renderer.error->line = t->line_number;
    return e;
}

static enum gz_err render_column_headings(struct document_build_state *build,
                                          const struct template_scope *scope,
                                          struct court_document_row   *out)
{
    struct bytes names = {0};
    TRY(render_title_header_or_footer(build, scope, "columns", &names));
    while (names.n > 0 && out->cells_n < PAPER_CELLS_MAX) {
        const size_t end = bytes_find(names, '|');
        out->cells[out->cells_n++] = bytes_slice(names, 0, end);
        names = bytes_slice(names, end + (end < names.n), names.n);
    }
    return GZ_OK;
}

static enum gz_err render_whole_document(struct document_build_state *build,
                                         const struct template_scope *scope, struct paper *out)
{
    TRY(render_title_header_or_footer(build, scope, "title", &out->title));
    TRY(render_title_header_or_footer(build, scope, "head", &out->head));
    TRY(render_title_header_or_footer(build, scope, "foot", &out->foot));
    TRY(render_column_headings(build, scope, &out->columns));
    TRY(render_all_template_rows(build, scope));
    struct court_document_row *rows = arena_alloc(build->arena, build->rows.n);
    if (rows == NULL) return GZ_MEMORY;
    if (build->rows.n > 0) memcpy(rows, build->rows.p, build->rows.n);
    out->rows = rows;
    out->rows_n = build->rows.n / sizeof *rows;
    return GZ_OK;
}

enum gz_err document_make_from_values(const struct document_template *tmpl,
                                      const struct template_scope    *values,
                                      struct suit_struct_array evidence, struct arena *arena,
                                      struct paper *out, struct template_error *error)
{
    struct paper                                                 paper = {.kind = out->kind};
    DEFER(document_build_state_fini) struct document_build_state m = {
        .renderer = {.template_file = tmpl, .arena = arena, .error = error},
        .arena = arena,
        .evidence = evidence};
    TRY(render_whole_document(&m, values, &paper));
    *out = paper;
    return GZ_OK;
}

enum gz_err document_make_for_suit(enum court_document_kind        kind,
                                   const struct document_template *tmpl, const struct suit_facts *s,
                                   struct arena *arena, struct paper *out,
                                   struct template_error *error)
{
    const struct template_scope suit = {NULL, &suit_group, (const uint8_t *)s, 0};
    const struct template_scope derived = {&suit, &derived_group, (const uint8_t *)s->derived, 0};
    struct paper                paper = {.kind = kind};
    TRY(document_make_from_values(tmpl, &derived, s->evidence, arena, &paper, error));
    *out = paper;
    return GZ_OK;
}

enum gz_err document_template_check(const struct document_template *tmpl, struct arena *arena,
                                    struct template_error *error)
{
    const struct template_scope suit = {NULL, &suit_group, NULL, 0};
    const struct template_scope derived = {&suit, &derived_group, NULL, 0};
    struct paper                paper = {0};
    DEFER(document_build_state_fini) struct document_build_state m = {
        .renderer = {.template_file = tmpl, .arena = arena, .error = error, .is_dry_run = true},
        .arena = arena};
    return render_whole_document(&m, &derived, &paper);
}
