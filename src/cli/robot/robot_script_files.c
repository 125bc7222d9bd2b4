#include "cli/robot/robot_script_files.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "base/wiped_buf.h"
#include "host/error_text.h"
#include "host/file.h"
#include "host/json_ref.h"
#include "host/stream.h"
#include "host/handwritten_json.h"
#include "robot/robot_account_file.h"
#include "robot/built_in_flows.h"
#include "robot/flow_punctuation_check.h"

enum { ACCOUNT_MAX = 16 * 1024, VALUES_MAX = 4 * 1024 * 1024, OTHERS = 077 };

static enum gz_err print_file_error(const char *path, enum gz_err e, const struct buf *why)
{
    const char *message = e == GZ_MISSING  ? "文件不存在"
                          : e == GZ_DENIED ? "无法读取：请检查文件的权限"
                          : e == GZ_LIMIT  ? "文件过大"
                                           : error_text(e);
    if (why->n > 0) stream_write(stderr, why);
    else fprintf(stderr, "guzheng robot: %s: %s\n", path, message);
    return e;
}

/* Returns the text of the built-in table that lists the labels which websites use for each
 * field. */
static struct bytes built_in_label_dictionary(void)
{
    for (size_t i = 0; i < built_in_flows_n; i++)
        if (strcmp(built_in_flows[i].name, "flows/words.yaml") == 0)
            return built_in_flows[i].content;
    return (struct bytes){0};
}

enum gz_err robot_script_read_label_dictionary(const char *path, const char *flow,
                                               struct label_dictionary **out)
{
    DEFER(buf_fini) struct buf text = {0}, why = {0};
    char                       beside[PATH_MAX];
    const char                *slash = strrchr(flow, '/');
    const int                  n = slash == NULL ? 0 : (int)(slash - flow + 1);
    const bool                 is_named = path != NULL;
    if (snprintf(beside, sizeof beside, "%.*swords.yaml", n, flow) >= PATH_MAX) return GZ_LIMIT;
    if (!is_named) path = beside;
    enum gz_err e = file_read(path, YAML_SIZE_MAX, &text);
    if (e == GZ_MISSING && !is_named) e = buf_add(&text, built_in_label_dictionary());
    if (e == GZ_OK) e = label_dictionary_parse(path, buf_bytes(&text), out, &why);
    return e == GZ_OK ? GZ_OK : print_file_error(path, e, &why);
}

enum gz_err robot_script_read_lawsuit_field_mapping(const char                     *path,
                                                    struct suit_term_translations **out)
{
    DEFER(buf_fini) struct buf text = {0}, why = {0};
    enum gz_err                e = file_read(path, YAML_SIZE_MAX, &text);
    if (e == GZ_OK) e = suit_term_translations_parse(path, buf_bytes(&text), out, &why);
    return e == GZ_OK ? GZ_OK : print_file_error(path, e, &why);
}

enum gz_err robot_script_read_file(const char *path, struct flow **out)
{
    DEFER(buf_fini) struct buf text = {0}, why = {0};
    enum gz_err                e = file_read(path, FLOW_FILE_MAX, &text);
    if (e == GZ_OK) e = flow_parse_yaml(path, buf_bytes(&text), out, &why);
    return e == GZ_OK ? GZ_OK : print_file_error(path, e, &why);
}

enum gz_err robot_script_check_yaml_punctuation(const char *path)
{
    DEFER(buf_fini) struct buf text = {0}, defects = {0}, notices = {0};
    TRY(file_read(path, YAML_SIZE_MAX, &text));
    TRY(flow_check_full_width_punctuation(path, buf_bytes(&text), &defects, &notices));
    stream_write(stderr, &defects);
    stream_write(stderr, &notices);
    return defects.n > 0 ? GZ_MALFORMED : GZ_OK;
}

enum gz_err robot_script_read_website_account(const char *path, json_t **out)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    DEFER(buf_fini) struct buf       why = {0};
    struct stat                      s;
    if (path == NULL) {
        *out = json_object();
        return GZ_OK;
    }
    if (stat(path, &s) == 0 && (s.st_mode & OTHERS) != 0) {
        fprintf(stderr, "guzheng robot: %s: 可被其他用户读取；请先 chmod 600\n", path);
        return GZ_DENIED;
    }
    enum gz_err e = file_read(path, ACCOUNT_MAX, &text);
    if (e == GZ_OK) e = account_file_decode(path, buf_bytes(&text), out, &why);
    return e == GZ_OK ? GZ_OK : print_file_error(path, e, &why);
}

bool robot_parse_name_value_option(const struct command_option *option, const char *text)
{
    const char *equals = strchr(text, '=');
    if (equals != NULL && equals != text)
        return json_object_setn_new(option->parse_target, text, (size_t)(equals - text),
                                    json_string(equals + 1)) == 0;
    fprintf(stderr, "guzheng robot: --set %s: 须写作 名称=值，如 合同编号=LS2025010101000001\n",
            text);
    return false;
}

bool robot_parse_json_values_file_option(const struct command_option *option, const char *path)
{
    DEFER(buf_fini) struct buf why = {0};
    DEFER(json_unref) json_t  *read = NULL;
    const enum gz_err          e = handwritten_json_read_file(path, VALUES_MAX, &read, &why);
    if (json_is_object(read)) return json_object_update(option->parse_target, read) == 0;
    if (e == GZ_OK) (void)buf_addf(&why, "%s: 须是一个 JSON 对象 { … }\n", path);
    fprintf(stderr, "guzheng robot: %.*s", (int)why.n, (const char *)why.p);
    return false;
}
