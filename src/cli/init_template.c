#include "cli/init_template.h"

#include <assert.h>
#include <stdlib.h>

enum { DEPTH_MAX = 4 };

/* --- Filling in a template -------------------------------------------------------------------- */

/* What happens to a template line. If nested @if and @option blocks disagree, the action that is
 * listed last here wins. */
enum template_line_action { LINE_ACTION_KEEP, LINE_ACTION_COMMENT, LINE_ACTION_DROP };

struct template_block_stack {
    enum template_line_action actions[DEPTH_MAX];
    size_t                    depth;
};

static const json_t *get_template_value(const json_t *values, struct bytes name)
{
    return json_object_getn(values, (const char *)name.p, name.n);
}

/* Handles an @if, @option, @else or @end line. Returns false for any other line. */
static bool apply_template_directive(struct template_block_stack *b, struct bytes line,
                                     const json_t *values)
{
    const bool is_if = bytes_starts(line, BYTES_LIT("@if "));
    if (is_if || bytes_starts(line, BYTES_LIT("@option "))) {
        const struct bytes              name = bytes_slice(line, bytes_find(line, ' ') + 1, line.n);
        const enum template_line_action without = is_if ? LINE_ACTION_DROP : LINE_ACTION_COMMENT;
        assert(b->depth < DEPTH_MAX);
        b->actions[b->depth++] =
            get_template_value(values, name) == NULL ? without : LINE_ACTION_KEEP;
        return true;
    }
    const bool is_else = bytes_eq(line, BYTES_LIT("@else"));
    if (!is_else && !bytes_eq(line, BYTES_LIT("@end"))) return false;
    assert(b->depth > 0);
    if (is_else)
        b->actions[b->depth - 1] =
            b->actions[b->depth - 1] == LINE_ACTION_KEEP ? LINE_ACTION_DROP : LINE_ACTION_KEEP;
    else b->depth--;
    return true;
}

static enum template_line_action strongest_action_of_open_blocks(
    const struct template_block_stack *b)
{
    enum template_line_action fate = LINE_ACTION_KEEP;
    for (size_t i = 0; i < b->depth; i++)
        if (b->actions[i] > fate) fate = b->actions[i];
    return fate;
}

static enum gz_err fill_template_line(struct bytes line, const json_t *values, struct buf *out)
{
    for (size_t at; (at = bytes_find(line, '@')) < line.n;) {
        const struct bytes rest = bytes_slice(line, at + 1, line.n);
        const size_t       end = bytes_find(rest, '@');
        const json_t      *value = get_template_value(values, bytes_slice(rest, 0, end));
        assert(end < rest.n && (end == 0 || value != NULL));
        TRY(buf_add(out, bytes_slice(line, 0, at)));
        if (end == 0) TRY(buf_add_byte(out, '@'));
        else if (json_is_string(value)) TRY(buf_add_str(out, json_string_value(value)));
        else TRY(buf_addf(out, "%lld", (long long)json_integer_value(value)));
        line = bytes_slice(rest, end + 1, rest.n);
    }
    TRY(buf_add(out, line));
    return buf_add_byte(out, '\n');
}

static enum gz_err fill_template(struct bytes name, const json_t *values, size_t indent,
                                 struct buf *out)
{
    static const char           use[] = "@use ";
    struct template_block_stack blocks = {0};
    struct bytes                text = {0};
    for (size_t i = 0; i < init_templates_n; i++)
        if (bytes_eq(bytes_str(strchr(init_templates[i].name, '/') + 1), name))
            text = init_templates[i].content;
    assert(text.n > 0);
    for (struct bytes line; bytes_take_line(&text, &line);) {
        if (apply_template_directive(&blocks, line, values)) continue;
        const enum template_line_action fate = strongest_action_of_open_blocks(&blocks);
        if (fate == LINE_ACTION_DROP) continue;
        if (fate == LINE_ACTION_COMMENT) TRY(buf_add_str(out, "#"));
        size_t blanks = 0;
        while (blanks < line.n && line.p[blanks] == ' ') blanks++;
        const struct bytes rest = bytes_slice(line, blanks, line.n);
        if (bytes_starts(rest, bytes_str(use))) {
            TRY(fill_template(bytes_slice(rest, strlen(use), rest.n), values, indent + blanks,
                              out));
            continue;
        }
        TRY(buf_addf(out, "%*s", (int)indent, ""));
        TRY(fill_template_line(line, values, out));
    }
    return GZ_OK;
}

enum gz_err init_template_fill(const char *name, const json_t *values, struct buf *out)
{
    return fill_template(bytes_str(name), values, 0, out);
}

/* --- Generating configuration files from templates -------------------------------------------- */

json_t *quote_value_for_yaml(json_t *value)
{
    char   *text = json_dumps(value, JSON_ENCODE_ANY);
    json_t *quoted = json_string(text);
    free(text);
    json_decref(value);
    return quoted;
}

/* Returns true if the YAML line holds the setting `row`: "name: …", or "#name: …" if disabled.
 * Ordinary comments have a space after the # and do not match. */
static bool is_line_for_setting(struct bytes line, const struct config_row *row)
{
    if (bytes_starts(line, BYTES_LIT("#"))) line = bytes_slice(line, 1, line.n);
    const size_t colon = bytes_find(line, ':');
    return colon < line.n && bytes_eq(bytes_slice(line, 0, colon), bytes_str(row->name));
}

static bool has_setting_line(struct bytes text, const struct config_row *row)
{
    for (struct bytes line; bytes_take_line(&text, &line);)
        if (is_line_for_setting(line, row)) return true;
    return false;
}

static enum gz_err add_setting_help_comment(const struct config_row *row, struct buf *out)
{
    if (row->type != CONFIG_CHOICE) return buf_addf(out, "# %s\n", row->sentence);
    return buf_addf(out, "# %s (%s)\n", row->sentence, row->choices);
}

static const char *setting_default_text(const struct config_row *row)
{
    if (row->type == CONFIG_STRINGS || row->type == CONFIG_MAPS) return "[]";
    return row->preset == NULL || row->preset[0] == 0 ? "\"\"" : row->preset;
}

static enum gz_err append_setting_default_as_comment(const struct config_row *row, struct buf *out)
{
    TRY(add_setting_help_comment(row, out));
    for (size_t i = 0; i < row->fields_n; i++)
        TRY(buf_addf(out, "#   %s：%s\n", row->fields[i].name, row->fields[i].sentence));
    return buf_addf(out, "#%s: %s\n", row->name, setting_default_text(row));
}

enum gz_err render_config_template(const char *name, const json_t *values,
                                   const struct config_row *rows, size_t rows_n, struct buf *out)
{
    DEFER(buf_fini) struct buf filled = {0};
    TRY(init_template_fill(name, values, &filled));
    for (struct bytes rest = buf_bytes(&filled), line; bytes_take_line(&rest, &line);) {
        for (size_t i = 0; i < rows_n; i++)
            if (is_line_for_setting(line, &rows[i])) TRY(add_setting_help_comment(&rows[i], out));
        TRY(buf_add(out, line));
        TRY(buf_add_byte(out, '\n'));
    }
    TRY(buf_add_str(out, "\n# ==== 其余各项，所列为默认值；如需修改，请去掉行首的 # ====\n"));
    for (size_t i = 0; i < rows_n; i++)
        if (!has_setting_line(buf_bytes(&filled), &rows[i]))
            TRY(append_setting_default_as_comment(&rows[i], out));
    return GZ_OK;
}
