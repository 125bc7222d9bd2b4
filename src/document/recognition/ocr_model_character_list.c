#include "document/recognition/ocr_model_character_list.h"

#include <limits.h>
#include <stdio.h>

#include "base/refusal.h"
#include "host/file.h"
#include "host/yaml.h"

static struct bytes without_indent(struct bytes line)
{
    size_t blanks = 0;
    while (blanks < line.n && line.p[blanks] == ' ') blanks++;
    return bytes_slice(line, blanks, line.n);
}

/* Returns the list of characters under the key character_dict in an OCR model's YAML settings, or
 * empty. It is found by text search, because the file uses YAML aliases, which our parser
 * rejects. */
static struct bytes find_character_dict_lines(struct bytes settings)
{
    struct bytes line = {0}, rest = settings;
    while (!bytes_starts(without_indent(line), BYTES_LIT("character_dict:")))
        if (!bytes_take_line(&rest, &line)) return (struct bytes){0};
    const uint8_t *begin = rest.p, *end = begin;
    while (bytes_take_line(&rest, &line) && bytes_starts(without_indent(line), BYTES_LIT("- ")))
        end = rest.p;
    return (struct bytes){begin, (size_t)(end - begin)};
}

enum gz_err parse_character_list_from_yaml(struct bytes settings, struct buf *out)
{
    DEFER(yaml_tree_free) struct yaml_tree *tree = NULL;
    DEFER(buf_fini) struct buf              why = {0};
    const struct bytes                      list = find_character_dict_lines(settings);
    if (list.n == 0) return GZ_MISSING;
    TRY(yaml_tree_new(list, YAML_REFUSE_DUPLICATES, &tree, &why));
    for (const struct yaml_node *n = yaml_tree_root(tree)->first; n != NULL; n = n->next) {
        if (n->kind != YAML_SCALAR || n->text.n == 0) return GZ_MALFORMED;
        TRY(buf_add(out, n->text));
        TRY(buf_add_byte(out, '\n'));
    }
    return GZ_OK;
}

static enum gz_err ensure_trailing_newline(struct buf *text)
{
    const bool is_open = text->n > 0 && text->p[text->n - 1] != '\n';
    return is_open ? buf_add_byte(text, '\n') : GZ_OK;
}

/* Reads the file that has the model's name with the extension `ending`. */
static enum gz_err read_file_named_after_model(const char *model_path, const char *ending,
                                               struct buf *out)
{
    char        path[PATH_MAX];
    const char *dot = strrchr(model_path, '.');
    const int   stem = dot == NULL ? (int)strlen(model_path) : (int)(dot - model_path);
    if (snprintf(path, sizeof path, "%.*s%s", stem, model_path, ending) >= PATH_MAX)
        return GZ_MISSING;
    TRY(file_read(path, YAML_SIZE_MAX, out));
    return ensure_trailing_newline(out);
}

static enum gz_err load_model_character_list(const struct onnx_model *m, const char *model_path,
                                             struct buf *out)
{
    DEFER(buf_fini) struct buf settings = {0};
    enum gz_err                e = onnx_model_metadata_value(m, "character", out);
    if (e == GZ_OK) return ensure_trailing_newline(out);
    if (e == GZ_MISSING) e = read_file_named_after_model(model_path, ".txt", out);
    if (e != GZ_MISSING) return e;
    TRY(read_file_named_after_model(model_path, ".yml", &settings));
    return parse_character_list_from_yaml(buf_bytes(&settings), out);
}

enum gz_err read_character_list_of_ocr_model(const struct onnx_model *m, const char *model_path,
                                             struct buf *out, struct buf *why)
{
    const enum gz_err e = load_model_character_list(m, model_path, out);
    if (e == GZ_OK || e == GZ_MEMORY) return e;
    return refusef(why, GZ_MISMATCH,
                   "%s 缺少字表：请将发布者随模型提供的 inference.yml 放在同一目录，与模型同名，"
                   "以 .yml 结尾",
                   model_path);
}
