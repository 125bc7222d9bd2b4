#include "api/operation/backup_route.h"

#include "api/socket_command_helpers.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/path_text.h"

json_t *backup_summary_json(const char *file, const struct backup_label *label,
                            const struct backup_content_summary *summary)
{
    char shown[BACKUP_PATH_SIZE];
    return JSON_OBJECT_OF(PUT("file", path_text(file, shown, sizeof shown)),
                          PUT("role", backed_up_process_type_name(label->role)),
                          PUT("organisation", label->organisation), PUT("genesis", label->genesis),
                          PUT("made_at", backup_made_at(label)),
                          PUT("generation", label->generation), PUT("files", summary->files),
                          PUT("bytes", summary->bytes), PUT("sum", summary->checksum_list_hash),
                          PUT_IF(summary->needs_object_store, "needs_object_store", json_true()),
                          PUT_IF(summary->has_master_keys, "has_master_keys", json_true()),
                          PUT_IF(summary->needs_escrow_file, "needs_escrow_file", json_true()),
                          PUT_IF(summary->needs_other_key, "needs_other_key", json_true()));
}

static enum gz_err read_absolute_path_member(const json_t *request, const char *name,
                                             const char **out)
{
    const json_t *member = json_object_get(request, name);
    *out = json_string_value(member);
    if (!json_is_object(request)) return GZ_MALFORMED;
    return member == NULL || (*out != NULL && (*out)[0] == '/') ? GZ_OK : GZ_MALFORMED;
}

static enum gz_err handle_make_backup(struct backup_runner *runner, const json_t *request,
                                      json_t **answer, struct buf *why)
{
    struct created_backup made;
    const char           *folder;
    TRY(read_absolute_path_member(request, "to", &folder));
    TRY(backup_runner_make_backup(runner, folder, &made, why));
    return json_assign_or_fail_if_null(answer,
                                       backup_summary_json(made.path, &made.label, &made.content));
}

static enum gz_err handle_check_backup(struct backup_runner *runner, const json_t *request,
                                       json_t **answer, struct buf *why)
{
    struct backup_test_result c;
    char                      file[BACKUP_PATH_SIZE];
    const char               *place;
    TRY(read_absolute_path_member(request, "of", &place));
    TRY(backup_runner_test_backup(runner, place, file, &c, why));
    *answer = backup_summary_json(file, &c.label, &c.content);
    json_t *found = json_pack("{s:I, s:I, s:I, s:I}", "records", (json_int_t)c.records, "originals",
                              (json_int_t)c.originals, "entries", (json_int_t)c.log_entries,
                              "certificates", (json_int_t)c.certificates);
    return json_object_update_new(*answer, found) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err backup_handle_request(struct backup_runner *runner, enum route_listener listener,
                                  const struct http_request *r, struct http_reply *reply)
{
    DEFER(buf_fini) struct buf why = {0};
    DEFER(json_unref) json_t  *request = json_parse(r->body);
    DEFER(json_unref) json_t  *answer = NULL;
    struct routed              found;
    enum gz_err                e = GZ_OK;
    TRY(route_enter(listener, r, ROLE_NOBODY, &found));
    /* A client that waits for a court platform's large backup polls this route to see progress. */
    if (route_is(found.route, "GET /control/progress"))
        answer = json_pack("{s:I}", "steps", (json_int_t)progress_count());
    else if (route_is(found.route, "POST /control/backup/check"))
        e = handle_check_backup(runner, request, &answer, &why);
    else if (route_is(found.route, "POST /control/backup"))
        e = handle_make_backup(runner, request, &answer, &why);
    else return GZ_MISSING;
    return command_write_reply(e, answer, &why, reply);
}
