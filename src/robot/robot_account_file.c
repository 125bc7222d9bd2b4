#include "robot/robot_account_file.h"

#include <string.h>
#include <strings.h>

#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/yaml.h"
#include "robot/website_url_origins.h"

static const char quote_advice[] =
    "值中有 # : { [ & * ! % @ 等符号时，整个值须加英文单引号，如 '…'；值中的 ' 须写两次";

/* Whether the YAML entry is a password, judging by its key. Passwords are checked more strictly,
 * because a wrong one can lock the account. */
static bool is_password_entry(const struct yaml_node *entry)
{
    static const char *const keywords[] = {"密码", "口令", "密钥", "pin", "pass", "pwd", "secret"};
    for (size_t i = 0; i < COUNT_OF(keywords); i++)
        if (strcasestr((const char *)entry->key.p, keywords[i]) != NULL) return true;
    return false;
}

/* Returns true if other values in the YAML map also have extra spaces after the colon. The spaces
 * before the value `entry` are then only alignment. */
static bool has_column_aligned_values(const struct yaml_node *map, const struct yaml_node *entry)
{
    for (const struct yaml_node *other = map->first; other != NULL; other = other->next)
        if (other != entry && other->kind == YAML_SCALAR && other->gap > 1) return true;
    return false;
}

/* Returns why YAML may misread the value, or NULL if it is read as typed. */
static const char *explain_misread_yaml_value(const struct yaml_node *map,
                                              const struct yaml_node *entry)
{
    const bool has_comment =
        entry->behind == YAML_COMMENT_BEHIND || entry->behind == YAML_HASH_BEHIND;
    if (bytes_eq(entry->key, BYTES_LIT(SITE_ADDRESS_OTHERS)) &&
        (entry->kind != YAML_SCALAR || !text_is_http_url_list((const char *)entry->text.p)))
        return "每个地址均须以 http:// 或 https:// 开头；多个地址写在同一行，以空格分隔";
    if (entry->kind != YAML_SCALAR)
        return entry->first != NULL && entry->first->bracketed
                   ? "以 { 或 [ 开头的值，须整个加英文单引号，如 '…'"
                   : NULL;
    if (entry->escaped) return "双引号中的 \\ 另有含义：请改用英文单引号，如 '…'";
    if (entry->plain && (entry->behind == YAML_HASH_BEHIND ||
                         (has_comment && (entry->text.n == 0 || is_password_entry(entry)))))
        return "井号 # 及其后的内容不会读入：如为值的一部分，整个值须加英文单引号，如 '…'；"
               "如为注释，请另起一行";
    if (!is_password_entry(entry)) return NULL;
    if (entry->text.n == 0) return "为空";
    if (entry->folded) return "须写在同一行";
    if (entry->plain && entry->behind == YAML_BLANKS_BEHIND)
        return "末尾有空格：如为密码的一部分，整个值须加英文单引号；否则请删去";
    if (entry->plain && entry->gap > 1 && !has_column_aligned_values(map, entry))
        return "开头有多余的空格：如为密码的一部分，整个值须加英文单引号；否则请删去";
    return NULL;
}

static enum gz_err account_yaml_to_json(const char *path, const struct yaml_node *node,
                                        json_t **out, struct buf *why)
{
    if (node->kind == YAML_SCALAR) {
        *out = json_of_bytes(node->text);
        return *out == NULL ? GZ_MEMORY : GZ_OK;
    }
    DEFER(json_unref) json_t *all = node->kind == YAML_MAP ? json_object() : json_array();
    for (const struct yaml_node *m = node->first; m != NULL; m = m->next) {
        json_t     *one = NULL;
        const char *defect = node->kind == YAML_MAP ? explain_misread_yaml_value(node, m) : NULL;
        if (defect != NULL)
            TRY(buf_addf(why, "%s:%u: %s：%s\n", path, m->line, (const char *)m->key.p, defect));
        TRY(account_yaml_to_json(path, m, &one, why));
        const int failed = node->kind == YAML_MAP
                               ? json_object_set_new(all, (const char *)m->key.p, one)
                               : json_array_append_new(all, one);
        if (failed != 0) return GZ_MEMORY;
    }
    *out = json_incref(all);
    return GZ_OK;
}

enum gz_err account_file_decode(const char *path, struct bytes text, json_t **out, struct buf *why)
{
    DEFER(yaml_tree_free) struct yaml_tree *tree = NULL;
    DEFER(buf_fini) struct buf              yaml_errors = {0};
    DEFER(json_unref) json_t               *values = NULL;
    const enum gz_err e = yaml_tree_new(text, YAML_REFUSE_DUPLICATES, &tree, &yaml_errors);
    TRY(yaml_tell(path, buf_bytes(&yaml_errors), why));
    if (e == GZ_MALFORMED) TRY(buf_addf(why, "%s: %s\n", path, quote_advice));
    TRY(e);
    const struct yaml_node *root = yaml_tree_root(tree);
    if (root->kind != YAML_MAP)
        TRY(buf_addf(why, "%s:%u: 每行须写“名称: 值”，如 用户: '370112'\n", path, root->line));
    /* Refuse even the typos that the YAML reader could repair, because a misread password can lock
     * the account. */
    TRY(yaml_tell(path, yaml_tree_mended(tree), why));
    if (why->n > 0) return GZ_MALFORMED;
    TRY(account_yaml_to_json(path, root, &values, why));
    if (why->n > 0) return GZ_MALFORMED;
    *out = json_incref(values);
    return GZ_OK;
}
