#include "app/people/user_rules_test_vectors.h"

#include <stdlib.h>

#include "app/people/audit_log_test_vector.h"
#include "app/people/permission_test_vector.h"
#include "app/people/sm2_encrypted_file.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "app/people/test_event_json_reader.h"
#include "core/base64.h"
#include "host/json_ref.h"

enum { LISTS_SIZE = 16 * 1024 * 1024 };

static enum gz_err decrypt_test_vector_file(const json_t *test_vector, struct buf *plain,
                                            enum gz_err *result)
{
    DEFER(unwrap_key_close) struct unwrap_key *key = NULL;
    DEFER(buf_fini) struct buf                 file = {0};
    struct event_field_reader                  r = {.object = test_vector};
    const json_t                              *text = json_object_get(test_vector, "file");
    uint8_t                                    scalar[UNWRAP_SCALAR_SIZE], id[KEY_ID_SIZE];
    if (!json_is_string(text)) return GZ_MALFORMED;
    TRY(text_from_hex(event_field_take_text(&r, "key"), scalar, sizeof scalar));
    TRY(text_from_hex(event_field_take_text(&r, "id"), id, sizeof id));
    TRY(unwrap_key_from_private_scalar(scalar, &key));
    TRY(buf_reserve(&file, json_string_length(text)));
    TRY(base64_decode(BASE64_STD_PADDED, bytes_str(json_string_value(text)), file.p, file.cap,
                      &file.n));
    *result = sm2_file_decrypt(buf_bytes(&file), key, id, plain);
    return GZ_OK;
}

static enum gz_err run_decryption_test_vector(const json_t *test_vector, json_t **out)
{
    DEFER(wiped_buf_fini) struct buf plain = {0};
    enum gz_err                      result = GZ_OK;
    char                             hex[2 * HASH_SIZE + 1];
    TRY(decrypt_test_vector_file(test_vector, &plain, &result));
    const struct hash sm3 = hash_of(SUITE_GM, buf_bytes(&plain));
    text_to_hex(BYTES_OF(sm3.b), hex);
    switch (result) {
    case GZ_OK: *out = json_pack("{s{ss}}", "answer", "sm3", hex); break;
    case GZ_MALFORMED: *out = json_pack("{s{ss}}", "answer", "refused", "form"); break;
    case GZ_DENIED: *out = json_pack("{s{ss}}", "answer", "refused", "key"); break;
    case GZ_MISMATCH: *out = json_pack("{s{ss}}", "answer", "refused", "altered"); break;
    default: return result;
    }
    return GZ_OK;
}

static const struct state_machine_test_runner {
    const char *name;
    enum gz_err (*run)(const json_t *line, struct arena *arena, json_t *steps);
} machines[] = {
    {"account", account_test_vector_run},       {"entry", party_sign_in_test_vector_run},
    {"consent", consent_test_vector_run},       {"party", defendant_test_vector_run},
    {"settlement", settlement_test_vector_run},
};

static enum gz_err run_state_machine_events(const struct state_machine_test_runner *m,
                                            const json_t *test_vector, json_t **out)
{
    DEFER(buf_fini) struct buf memory = {0};
    if (!json_is_array(json_object_get(test_vector, "events"))) return GZ_MALFORMED;
    TRY(buf_reserve(&memory, LISTS_SIZE));
    struct arena arena = {.p = memory.p, .cap = LISTS_SIZE};
    *out = json_pack("{s[]}", "steps");
    return m->run(test_vector, &arena, json_object_get(*out, "steps"));
}

enum gz_err append_json_line(const json_t *json, struct buf *out)
{
    char             *text = json_dumps(json, JSON_COMPACT);
    const enum gz_err e = text == NULL ? GZ_MEMORY : buf_add_str(out, text);
    free(text);
    return e;
}

enum gz_err append_json_error_line(const char *code, const char *message, struct buf *out)
{
    DEFER(json_unref) json_t *errors =
        json_pack("{s[{ss ss ss}]}", "errors", "pointer", "", "code", code, "message", message);
    TRY(append_json_line(errors, out));
    return GZ_MALFORMED;
}

enum gz_err user_rules_test_vector_run(struct bytes json_line, struct buf *out)
{
    /* The first line of a test vector file. Later input lines inherit its fields. */
    static json_t *heading;
    if (heading == NULL) heading = json_object();
    if (json_line.n > PEOPLE_LINE_MAX)
        return append_json_error_line("length", "一行至多 1 MiB。", out);
    DEFER(json_unref) json_t *answer = NULL;
    DEFER(json_unref) json_t *line =
        json_loadb((const char *)json_line.p, json_line.n, JSON_REJECT_DUPLICATES, NULL);
    if (!json_is_object(line))
        return append_json_error_line("json", "每行须为一个 JSON 对象。", out);
    const char *name = json_string_value(json_object_get(line, "machine"));
    if (name == NULL && json_object_get(line, "calendar") != NULL)
        return json_object_update(heading, line) == 0 ? GZ_OK : GZ_MEMORY;
    if (json_object_update_missing(line, heading) != 0) return GZ_MEMORY;
    enum gz_err e = GZ_MISSING;
    if (name != NULL && strcmp(name, "allow") == 0) e = permission_test_vector_run(line, &answer);
    if (name != NULL && strcmp(name, "groups") == 0)
        e = small_group_suppression_test_run(line, &answer);
    if (name != NULL && strcmp(name, "totp") == 0) e = totp_test_vector_run(line, &answer);
    if (name != NULL && strcmp(name, "sealed") == 0) e = run_decryption_test_vector(line, &answer);
    if (name != NULL && strcmp(name, "log") == 0) e = audit_log_test_vector_run(line, &answer);
    for (size_t i = 0; name != NULL && i < COUNT_OF(machines); i++)
        if (strcmp(name, machines[i].name) == 0)
            e = run_state_machine_events(&machines[i], line, &answer);
    if (e == GZ_MISSING)
        return append_json_error_line("enum",
                                      "machine 须为 account、allow、consent、entry、groups、log、"
                                      "party、sealed、settlement 或 totp。",
                                      out);
    if (e == GZ_MALFORMED)
        return append_json_error_line("type",
                                      "请核对成员：allow 须有 at 和 who；groups 须有 groups；"
                                      "sealed 须有 key、id 和 file；其余须有 events，"
                                      "entry 还须有 parties。",
                                      out);
    TRY(e);
    return append_json_line(answer, out);
}
