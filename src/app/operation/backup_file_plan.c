#include "app/operation/backup_file_plan.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/operation/backup_archive.h"
#include "app/operation/recovery_keys.h"
#include "host/file.h"
#include "host/folder_list.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/version.h"
#include "host/yaml.h"
#include "litigation/reference_data.h"

enum { MANIFEST_MAX = 1024 * 1024 };
enum {
    OF_BANK = 1 << BACKUP_BANK,
    OF_COURT = 1 << BACKUP_COURT,
    OF_WITNESS = 1 << BACKUP_WITNESS,
    OF_NODE = 1 << BACKUP_NODE,
    OF_ALL = OF_BANK | OF_COURT | OF_WITNESS | OF_NODE,
};

/* The backup method for each setting that names a path, in the order of copying. Files are copied
 * after the databases, so that the backup has every file that a copied row refers to. This works
 * because a file is synced before its row is committed. */
static const struct {
    enum backup_copy_method method;
    const char             *rows;
} methods[] = {
    {BACKUP_SECRET, " master_key identity_master_key master_pin_file identity_pin_file"
                    " master_device object_store_key_file "},
    {BACKUP_DATABASE, " database identity_database "},
    {BACKUP_DATA_FOLDER, " folder "},
    {BACKUP_REQUIRED, " vault_folder identity_folder genesis log_key witness_key submission_key"
                      " receipt_key http_key "},
    {BACKUP_OPTIONAL,
     " calls_seal_key"
     " declaration"
     " court_key kinds mappings flows suits policies recognition_rules signature_roots seal_roots"
     " app_key seal_key ldap_roots ldap_search_password_file"
     " tsa_roots message_roots case_system case_system_key seal_token_file mail_password_file"
     " chat_url_file chat_secret_file object_store_roots database_password_file "},
    /* The paths in these settings are not backed up. The folder named by the setting "submitted" is
     * rebuilt from the database after a restore, because an old copy would lack the changes
     * replayed since the backup. */
    {BACKUP_NOT_COPIED, " submitted socket robot_socket engine_socket inbox inbox_done token_module"
                        " recognition backup_folder journal_folder shared_folder audit_syslog "},
};

struct always_backed_up_file {
    unsigned    process_type_mask;
    const char *name;
};
/* The files to back up from a process's data folder. A file is listed before any file that it
 * depends on. Data that can be downloaded again from the courts is left out. The courts have the
 * log's entries, but not the first checkpoint that covered each, so checkpoints are copied. */
static const struct always_backed_up_file data_parts[] = {
    {OF_BANK | OF_COURT, "database-engine"},
    {OF_BANK | OF_COURT, REFERENCE_DATA_FILE},
    {OF_BANK, "handed-in"},
    {OF_BANK, RECOVERY_KEYS_FILE},
    {OF_BANK, "log/checkpoints"},
    {OF_BANK, "log/chain/submissions"},
    {OF_BANK, "log/governance"},
    {OF_BANK, "log/policy-history.json"},
    {OF_BANK, "log/evidence"},
    {OF_COURT, "parts"},
    {OF_COURT, "mirror/checkpoints"},
    {OF_COURT, "mirror/policy-history.json"},
    {OF_COURT, "mirror/chain/submissions"},
    {OF_COURT, "mirror/governance"},
    {OF_NODE, "stopped"},
    {OF_NODE, "disowned"},
    {OF_NODE, "evidence"},
};
/* Files that lie beside the configuration file and are backed up although no setting names them. */
static const struct always_backed_up_file home_parts[] = {
    {OF_ALL, "policy"},
    {OF_ALL, "member.json"},
    {OF_ALL, "members.json"},
    {OF_ALL, "setup.json"},
    {OF_ALL, "nginx.conf"},
    {OF_ALL, "http.vkey"},
    {OF_ALL, "receipt.vkey"},
    /* The key file http.pem is created at setup, so it can exist before any setting names it. */
    {OF_BANK, "http.pem"},
    {OF_COURT, "for-bank.yaml"},
    {OF_WITNESS | OF_NODE, "submission.pem"},
    {OF_NODE, "receipt.pem"},
    {OF_NODE, "engine/config"},
    {OF_NODE, "engine/data/priv_validator_state.json"},
    {OF_NODE, "guzheng-node.service"},
    {OF_NODE, "guzheng-engine.service"},
};

struct backup_plan_builder {
    struct backup_plan         *plan;
    enum backed_up_process_type role;
    /* the configuration's folder, with links resolved */
    char                        config_folder[BACKUP_PATH_SIZE];
    bool                        is_changed; /* a path in the configuration was rewritten */
    const char *shared_folder; /* the folder shared by a primary and a standby machine, or NULL */
};

static bool find_copy_method(const char *setting, enum backup_copy_method *out)
{
    char word[BACKUP_NAME_SIZE];
    (void)snprintf(word, sizeof word, " %s ", setting);
    for (size_t i = 0; i < COUNT_OF(methods); i++) {
        *out = methods[i].method;
        if (strstr(methods[i].rows, word) != NULL) return true;
    }
    return false;
}

bool backup_plan_has_rule_for_path_setting(const char *setting)
{
    enum backup_copy_method method;
    return find_copy_method(setting, &method);
}

bool backup_plan_is_config_file_setting(const char *setting)
{
    enum backup_copy_method method;
    if (strcmp(setting, "vault_folder") == 0 || strcmp(setting, "identity_folder") == 0)
        return false;
    return find_copy_method(setting, &method) &&
           (method == BACKUP_REQUIRED || method == BACKUP_OPTIONAL);
}

const char *backup_plan_nth_extra_config_file_name(enum backed_up_process_type role, size_t index)
{
    for (const struct always_backed_up_file *f = home_parts; f < home_parts + COUNT_OF(home_parts);
         f++)
        if ((f->process_type_mask >> role & 1) && index-- == 0) return f->name;
    return NULL;
}

void backup_plan_fini(struct backup_plan *p)
{
    for (size_t i = 0; i < p->parts_n; i++) {
        free(p->parts[i].source);
        free(p->parts[i].archive_path);
    }
    free(p->parts);
    buf_fini(&p->config);
    json_decref(p->manifest);
    *p = (struct backup_plan){0};
}

/* --- resolving paths -------------------------------------------------------------------------- */

/* Removes empty and "." components. The current folder becomes "". */
static enum gz_err remove_redundant_path_parts(const char *path, char out[BACKUP_PATH_SIZE])
{
    size_t n = 0;
    if (strlen(path) >= BACKUP_PATH_SIZE) return GZ_LIMIT;
    for (const char *at = path; *at != 0; at += *at == '/') {
        const size_t part = strcspn(at, "/");
        const bool   counts = part > 1 || (part == 1 && *at != '.');
        if (counts && (n > 0 || *path == '/')) out[n++] = '/';
        if (counts) memcpy(out + n, at, part);
        n += counts ? part : 0;
        at += part;
    }
    out[n] = 0;
    return GZ_OK;
}

/* Makes the path absolute, and resolves the links in its parent folder if that exists. */
static enum gz_err resolve_path(const char *base_folder, const char *given,
                                char out[BACKUP_PATH_SIZE])
{
    char joined[BACKUP_PATH_SIZE], real[PATH_MAX];
    TRY(path_join(given[0] == '/' ? "" : base_folder, given, joined, sizeof joined));
    TRY(remove_redundant_path_parts(joined, out));
    char *slash = strrchr(out, '/');
    if (slash == NULL || slash == out) return GZ_OK;
    (void)snprintf(joined, sizeof joined, "%s", slash + 1);
    const bool is_up = strcmp(joined, "..") == 0;
    if (!is_up) *slash = 0;
    if (realpath(out, real) == NULL) *slash = '/';
    else if (is_up) (void)snprintf(out, BACKUP_PATH_SIZE, "%s", real);
    else TRY(path_join(real, joined, out, BACKUP_PATH_SIZE));
    return GZ_OK;
}

/* Two locations of a configured file or folder: where it is now, and where it will be after a
 * restore. */
struct source_and_restore_path {
    char source[BACKUP_PATH_SIZE];       /* the current absolute path */
    char restore_path[BACKUP_PATH_SIZE]; /* the path in the restored configuration */
};

static enum gz_err find_source_and_restore_path(const struct backup_plan_builder *p,
                                                const char *setting, const char *configured_path,
                                                enum backup_copy_method         method,
                                                struct source_and_restore_path *out)
{
    const size_t n = strlen(p->config_folder);
    TRY(resolve_path(p->config_folder, configured_path, out->source));
    TRY(remove_redundant_path_parts(configured_path, out->restore_path));
    if (out->restore_path[0] == 0 || backup_path_is_safe_relative(bytes_str(out->restore_path)))
        return GZ_OK;
    if (strncmp(out->source, p->config_folder, n) == 0 &&
        (out->source[n] == '/' || out->source[n] == 0))
        return remove_redundant_path_parts(out->source + n + (out->source[n] == '/'),
                                           out->restore_path);
    if (method == BACKUP_NOT_COPIED || method == BACKUP_SECRET) return GZ_OK;
    const int length = snprintf(out->restore_path, sizeof out->restore_path, "outside/%s/%s",
                                setting, strrchr(out->source, '/') + 1);
    return length < BACKUP_PLACE_MAX ? GZ_OK : GZ_LIMIT;
}

/* --- adding files to the backup plan ---------------------------------------------------------- */

static enum gz_err add_plan_entry(struct backup_plan *p, enum backup_copy_method method,
                                  const char *source, const char *archive_path)
{
    for (size_t i = 0; i < p->parts_n; i++)
        if (strcmp(p->parts[i].archive_path, archive_path) == 0 &&
            (p->parts[i].method == BACKUP_DATA_FOLDER) == (method == BACKUP_DATA_FOLDER))
            return GZ_OK;
    struct backup_plan_entry *parts = reallocarray(p->parts, p->parts_n + 1, sizeof *parts);
    if (parts == NULL) return GZ_MEMORY;
    p->parts = parts;
    struct backup_plan_entry *added = &parts[p->parts_n++];
    *added = (struct backup_plan_entry){method, strdup(source), strdup(archive_path)};
    return added->source != NULL && added->archive_path != NULL ? GZ_OK : GZ_MEMORY;
}

static enum gz_err add_subpath_to_plan(struct backup_plan                   *p,
                                       const struct source_and_restore_path *folder,
                                       const char                           *name)
{
    struct source_and_restore_path below;
    TRY(path_join(folder->source, name, below.source, sizeof below.source));
    TRY(path_join(folder->restore_path, name, below.restore_path, sizeof below.restore_path));
    return add_plan_entry(p, BACKUP_OPTIONAL, below.source, below.restore_path);
}

static enum gz_err add_always_backed_up_files(const struct backup_plan_builder     *p,
                                              const struct source_and_restore_path *folder,
                                              const struct always_backed_up_file *parts, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (parts[i].process_type_mask >> p->role & 1)
            TRY(add_subpath_to_plan(p->plan, folder, parts[i].name));
    return GZ_OK;
}

static int is_log_folder_name(const struct dirent *d)
{
    return strlen(d->d_name) == 2 * HASH_SIZE;
}

/* A witness server cosigns evidence logs and keeps any proof that a log was tampered with. This
 * function adds those proofs to the backup, because they exist nowhere else. */
static enum gz_err add_proofs_of_evidence_log_tampering(
    struct backup_plan *p, const struct source_and_restore_path *folder)
{
    static const char *const                   names[] = {"stopped", "evidence"};
    DEFER(folder_list_fini) struct folder_list logs = {0};
    char                                       name[BACKUP_PATH_SIZE];
    const enum gz_err e = folder_list_read(folder->source, is_log_folder_name, &logs);
    if (e != GZ_MISSING) TRY(e);
    for (size_t i = 0; i < (size_t)logs.n * COUNT_OF(names); i++) {
        TRY(path_join(logs.entries[i / COUNT_OF(names)]->d_name, names[i % COUNT_OF(names)], name,
                      sizeof name));
        TRY(add_subpath_to_plan(p, folder, name));
    }
    return GZ_OK;
}

static void strip_file_name(char *path)
{
    char *slash = strrchr(path, '/');
    *(slash == NULL ? path : slash) = 0;
}

static enum gz_err add_data_folder_files(const struct backup_plan_builder     *p,
                                         const struct source_and_restore_path *folder)
{
    if (p->shared_folder != NULL) {
        /* With a standby server, these files are kept in a shared folder. Add that folder first,
         * because the first source of a path wins. */
        struct source_and_restore_path shared = *folder;
        TRY(resolve_path(p->config_folder, p->shared_folder, shared.source));
        TRY(add_subpath_to_plan(p->plan, &shared, REFERENCE_DATA_FILE));
        if (p->role == BACKUP_BANK) TRY(add_subpath_to_plan(p->plan, &shared, "handed-in"));
    }
    return add_always_backed_up_files(p, folder, data_parts, COUNT_OF(data_parts));
}

/* Adds the extra files that are backed up together with the path in `setting`. For the data folder
 * these are its contents. For the chain's genesis file it is the file policy-history.json next to
 * it. */
static enum gz_err add_files_related_to_configured_path(const struct backup_plan_builder *p,
                                                        const char                       *setting,
                                                        struct source_and_restore_path   *at)
{
    if (strcmp(setting, "folder") == 0 && p->role == BACKUP_WITNESS)
        return add_proofs_of_evidence_log_tampering(p->plan, at);
    if (strcmp(setting, "folder") == 0) return add_data_folder_files(p, at);
    if (strncmp(setting, "genesis", strlen("genesis")) != 0) return GZ_OK;
    strip_file_name(at->source);
    strip_file_name(at->restore_path);
    return add_subpath_to_plan(p->plan, at, "policy-history.json");
}

static enum gz_err add_setting_path_to_manifest(json_t *manifest, enum backup_copy_method method,
                                                const char *setting, const char *archive_path)
{
    const bool is_inside =
        archive_path[0] == 0 || backup_path_is_safe_relative(bytes_str(archive_path));
    const char *member = method == BACKUP_SECRET ? "bring" : is_inside ? "places" : "stays";
    json_t     *text = json_string(archive_path[0] == 0 ? "." : archive_path);
    return json_object_set_new(json_object_get(manifest, member), setting, text) == 0
               ? GZ_OK
               : GZ_MALFORMED;
}

/* --- planning the backup of each path in the configuration ------------------------------------ */

/* Adds the file or folder that one path setting names to the backup plan, using the setting's
 * default if it is absent. `setting` is the setting's unique name, such as "genesis.1" within a
 * list. */
static enum gz_err add_path_setting_to_backup_plan(struct backup_plan_builder *p,
                                                   json_t *config_json, const struct config_row *r,
                                                   const char *setting)
{
    json_t                        *member = json_object_get(config_json, r->name);
    const char                    *given = member != NULL ? json_string_value(member) : r->preset;
    enum backup_copy_method        method;
    struct source_and_restore_path at;
    char                           tidied[BACKUP_PATH_SIZE];
    if (given == NULL || given[0] == 0) return GZ_OK;
    (void)find_copy_method(r->name, &method);
    TRY(find_source_and_restore_path(p, setting, given, method, &at));
    TRY(remove_redundant_path_parts(given, tidied));
    if (strcmp(tidied, at.restore_path) != 0) {
        p->is_changed = true;
        if (json_object_set_new(config_json, r->name,
                                json_string(at.restore_path[0] == 0 ? "." : at.restore_path)) != 0)
            return GZ_MALFORMED;
    }
    TRY(add_setting_path_to_manifest(p->plan->manifest, method, setting, at.restore_path));
    TRY(add_plan_entry(p->plan, method, at.source, at.restore_path));
    return add_files_related_to_configured_path(p, setting, &at);
}

static enum gz_err add_list_setting_paths_to_plan(struct backup_plan_builder *p, json_t *list,
                                                  const struct config_row *r)
{
    char row[BACKUP_NAME_SIZE];
    for (size_t i = 0; i < json_array_size(list) * r->fields_n; i++) {
        const struct config_row *field = &r->fields[i % r->fields_n];
        (void)snprintf(row, sizeof row, "%s.%zu", field->name, i / r->fields_n + 1);
        if (field->type == CONFIG_PATH)
            TRY(add_path_setting_to_backup_plan(p, json_array_get(list, i / r->fields_n), field,
                                                row));
    }
    return GZ_OK;
}

/* Adds all path settings of the configuration to the backup plan, in the order of copying. */
static enum gz_err add_all_path_settings_to_plan(struct backup_plan_builder *p, json_t *config_json,
                                                 const struct config_source *c)
{
    for (size_t i = 0; i < COUNT_OF(methods) * c->rows_n; i++) {
        const struct config_row *r = &c->rows[i % c->rows_n];
        enum backup_copy_method  method;
        (void)find_copy_method(r->name, &method);
        if (method != methods[i / c->rows_n].method) continue;
        if (r->type == CONFIG_PATH)
            TRY(add_path_setting_to_backup_plan(p, config_json, r, r->name));
        if (r->type == CONFIG_MAPS)
            TRY(add_list_setting_paths_to_plan(p, json_object_get(config_json, r->name), r));
    }
    return GZ_OK;
}

/* Converts a YAML tree to JSON. NULL: out of memory. */
static json_t *json_of_yaml(const struct yaml_node *node)
{
    if (node->kind == YAML_SCALAR) return json_stringn((const char *)node->text.p, node->text.n);
    DEFER(json_unref) json_t *all = node->kind == YAML_MAP ? json_object() : json_array();
    for (const struct yaml_node *n = node->first; n != NULL; n = n->next) {
        json_t *one = json_of_yaml(n);
        if ((node->kind == YAML_MAP ? json_object_set_new(all, (const char *)n->key.p, one)
                                    : json_array_append_new(all, one)) != 0)
            return NULL;
    }
    return json_incref(all);
}

static int append_json_dump_chunk(const char *text, size_t n, void *out)
{
    return buf_add(out, (struct bytes){(const uint8_t *)text, n}) == GZ_OK ? 0 : -1;
}

/* Writes the configuration as YAML, with each value in JSON syntax. That is valid YAML, and the
 * configuration's parser reads every value as a string. */
static enum gz_err encode_config_as_yaml(json_t *config_json, struct buf *out)
{
    const char *name;
    json_t     *value;
    TRY(buf_add_str(out, "# 由 guzheng restore 写出：原来在目录之外的文件现在在 outside/ 之中。\n"
                         "# 原来的配置及其注释在旁边的 .before 文件里。\n"));
    json_object_foreach(config_json, name, value) {
        TRY(buf_add_all(out, name, ": "));
        if (json_dump_callback(value, append_json_dump_chunk, out, JSON_ENCODE_ANY) != 0)
            return GZ_MEMORY;
        TRY(buf_add_byte(out, '\n'));
    }
    return GZ_OK;
}

static enum gz_err begin_manifest(struct backup_plan_builder *p, const char *path)
{
    char        folder[BACKUP_PATH_SIZE];
    const char *slash = strrchr(path, '/');
    const char *name = slash == NULL ? path : slash + 1;
    (void)snprintf(folder, sizeof folder, "%.*s.", (int)(name - path), path);
    if (realpath(folder, p->config_folder) == NULL) return GZ_IO;
    /* A bank's configuration is always restored as config.yaml, because the command with which the
     * operator confirms a restore looks for that name. */
    p->plan->manifest =
        json_pack("{s:s, s:s, s:s, s:{}, s:{}, s:{}}", "config",
                  p->role == BACKUP_BANK ? "config.yaml" : name, "home", p->config_folder,
                  "version", version_own()->number, "places", "bring", "stays");
    return p->plan->manifest == NULL ? GZ_MALFORMED : GZ_OK;
}

enum gz_err backup_plan_init(struct backup_plan *plan, enum backed_up_process_type role,
                             const struct config *c)
{
    DEFER(yaml_tree_free) struct yaml_tree *tree = NULL;
    DEFER(buf_fini) struct buf              unheard = {0};
    const struct config_source              source = config_source(c);
    struct backup_plan_builder              p = {.plan = plan, .role = role};
    struct source_and_restore_path          home = {0};
    *plan = (struct backup_plan){0};
    TRY(begin_manifest(&p, source.path));
    TRY(yaml_tree_new(source.text, YAML_REFUSE_DUPLICATES, &tree, &unheard));
    DEFER(json_unref) json_t *map = json_of_yaml(yaml_tree_root(tree));
    if (map == NULL) return GZ_MEMORY;
    /* A backup of a pair is restored as a single machine, so that a test restore can
     * never become the live system's standby. */
    DEFER(json_unref) json_t *shared = json_incref(json_object_get(map, "shared_folder"));
    if (json_string_length(shared) > 0) {
        p.shared_folder = json_string_value(shared);
        p.is_changed = json_object_del(map, "shared_folder") == 0;
    }
    TRY(add_all_path_settings_to_plan(&p, map, &source));
    memcpy(home.source, p.config_folder, sizeof home.source);
    TRY(add_always_backed_up_files(&p, &home, home_parts, COUNT_OF(home_parts)));
    if (!p.is_changed) return buf_add(&plan->config, source.text);
    plan->original_config = source.text;
    return encode_config_as_yaml(map, &plan->config);
}

/* --- reading the manifest for a restore ------------------------------------------------------- */

static bool is_safe_restore_path(const json_t *text)
{
    const struct bytes place = json_string_bytes(text);
    return json_is_string(text) &&
           (backup_path_is_safe_relative(place) || bytes_eq(place, BYTES_LIT(".")));
}

enum gz_err backup_manifest_read(const char *folder, json_t **out)
{
    DEFER(buf_fini) struct buf text = {0};
    char                       path[BACKUP_PATH_SIZE];
    const char                *row;
    const json_t              *place;
    TRY(path_join(folder, BACKUP_MANIFEST_FILE, path, sizeof path));
    if (file_read(path, MANIFEST_MAX, &text) != GZ_OK) return GZ_MISMATCH;
    DEFER(json_unref) json_t *manifest = json_parse(buf_bytes(&text));
    if (!is_safe_restore_path(json_object_get(manifest, "config"))) return GZ_MISMATCH;
    json_object_foreach(json_object_get(manifest, "places"), row, place)
        if (!is_safe_restore_path(place)) return GZ_MISMATCH;
    *out = json_incref(manifest);
    return GZ_OK;
}

enum gz_err backup_manifest_get_unpacked_path(const json_t *manifest, const char *folder,
                                              const char *setting, char out[BACKUP_PATH_SIZE])
{
    const char *place =
        json_string_value(json_object_get(json_object_get(manifest, "places"), setting));
    return place == NULL ? GZ_MISMATCH : path_join(folder, place, out, BACKUP_PATH_SIZE);
}
