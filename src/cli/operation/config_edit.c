#include "cli/operation/config_edit.h"

#include <limits.h>
#include <unistd.h>

#include "host/file.h"

enum { CONFIG_MODE = 0600 };

static enum gz_err add_setting(struct buf *text, const struct config_edit *edit)
{
    return buf_add_all(text, edit->setting, ": ", edit->value, "\n");
}

static const struct config_edit *find_edit_of_line(struct bytes              line,
                                                   const struct config_edit *edits, size_t n)
{
    const struct bytes setting = bytes_slice(line, 0, bytes_find(line, ':'));
    for (const struct config_edit *edit = edits; edit < edits + n; edit++)
        if (bytes_eq(setting, bytes_str(edit->setting))) return edit;
    return NULL;
}

static enum gz_err encode_edited_config(const struct config *c, const struct config_edit *edits,
                                        size_t n, struct buf *out)
{
    struct bytes rest = config_source(c).text;
    bool         is_in_old_value = false;
    while (rest.n > 0) {
        const struct bytes        line = bytes_slice(rest, 0, bytes_find(rest, '\n'));
        const struct config_edit *edit = find_edit_of_line(line, edits, n);
        const bool                is_remark = line.n == 0 || line.p[0] == '#' || line.p[0] == '\r';
        rest = bytes_slice(rest, line.n < rest.n ? line.n + 1 : line.n, rest.n);
        if (!is_remark)
            is_in_old_value = edit != NULL || (is_in_old_value && strchr(" -]", line.p[0]) != NULL);
        if (edit != NULL) TRY(add_setting(out, edit));
        if (is_in_old_value && !is_remark) continue;
        TRY(buf_add(out, line));
        TRY(buf_add_byte(out, '\n'));
    }
    for (const struct config_edit *edit = edits; edit < edits + n; edit++)
        if (config_line(c, edit->setting) == 0) TRY(add_setting(out, edit));
    return GZ_OK;
}

enum gz_err config_edit_save(const struct config *c, const struct config_edit *edits, size_t n)
{
    DEFER(buf_fini) struct buf        text = {0}, unheard = {0};
    DEFER(config_free) struct config *edited = NULL;
    const struct config_source        source = config_source(c);
    char                              draft[PATH_MAX];
    TRY(encode_edited_config(c, edits, n, &text));
    TRY(file_beside(source.path, draft, sizeof draft));
    TRY(file_replace(draft, buf_bytes(&text), CONFIG_MODE));
    const enum gz_err e = config_read(draft, source.rows, source.rows_n, &edited, &unheard);
    (void)unlink(draft);
    return e == GZ_OK ? file_replace(source.path, buf_bytes(&text), CONFIG_MODE) : e;
}
