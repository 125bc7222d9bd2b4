#include "app/robot/record_collected_data.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/record/make_record.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "intake/json_item.h"
#include "store/evidence/search.h"
#include "witness/witness_clock.h"

enum { COUNT_SIZE = 24 };

static bool supply_pdf_as_record_attachment(void *ctx, struct bytes, struct json_item_part *out)
{
    const struct bytes *paper = ctx;
    *out = (struct json_item_part){.content = *paper, .size = paper->n};
    return true;
}

/* Returns the names of the bank's systems from which robots read successfully, as one JSON string
 * joined by "、". */
static json_t *source_system_names_json(const json_t *collected)
{
    DEFER(buf_fini) struct buf text = {0};
    JSON_EACH(run, json_object_get(collected, "runs")) {
        const char *state = json_string_value(json_object_get(run, "state"));
        if (strcmp(state, robot_task_state_name(ROBOT_DONE)) != 0) continue;
        if (text.n > 0 && buf_add_str(&text, "、") != GZ_OK) return NULL;
        if (buf_add_str(&text, json_string_value(json_object_get(run, "system"))) != GZ_OK)
            return NULL;
    }
    return json_of_bytes(buf_bytes(&text));
}

static json_t *number_to_json_string(size_t n)
{
    char text[COUNT_SIZE];
    (void)snprintf(text, sizeof text, "%zu", n);
    return json_string(text);
}

static size_t count_collected_values(const json_t *collected_items)
{
    size_t n = 0;
    JSON_EACH(card, collected_items) n += json_object_size(json_object_get(card, "values"));
    return n;
}

static size_t count_already_recorded_files(const json_t *files)
{
    size_t n = 0;
    JSON_EACH(file, files) n += json_string_length(json_object_get(file, "known")) > 0;
    return n;
}

static char *build_collection_record_json(const char *source, struct bytes contract_no,
                                          const json_t *collected, struct time now)
{
    const json_t *files = json_object_get(collected, "files");
    const size_t  known = count_already_recorded_files(files);
    char          event[96];
    (void)snprintf(event, sizeof event, "collection-%lld-%lld",
                   (long long)json_member_int(collected, "round"), (long long)time_to_ms(now));
    json_t *fields = JSON_OBJECT_OF(
        PUT("contract_no", contract_no), PUT("systems", source_system_names_json(collected)),
        PUT("values_n",
            number_to_json_string(count_collected_values(json_object_get(collected, "cards")))),
        PUT("unknown_n",
            number_to_json_string(json_array_size(json_object_get(collected, "unknown")))),
        PUT("files_n", number_to_json_string(json_array_size(files) - known)),
        PUT("files_known_n", number_to_json_string(known)), PUT("gen_mechanism", "机器人"),
        PUT("collected_at", now), PUT("occurred_at", now));
    DEFER(json_unref) json_t *item = JSON_OBJECT_OF(
        PUT("event_number", event), PUT("source", source), PUT("kind", "case.collection"),
        PUT("matter", contract_no), PUT("fields", fields),
        PUT("files",
            json_pack("[o]",
                      JSON_OBJECT_OF(PUT("field", "file/1"), PUT("name", "起诉信息采集表.pdf"),
                                     PUT("media_type", "application/pdf"), PUT("part", "pdf")))));
    return item == NULL ? NULL : json_dumps(item, JSON_COMPACT);
}

static enum gz_err store_collected_data_as_evidence_record(const struct robot_task_context *o,
                                                           const char *text, struct bytes pdf,
                                                           struct time now, json_t *collected)
{
    DEFER(json_item_close) struct json_item_reader *reader = NULL;
    const struct json_item_parts parts = {&pdf, supply_pdf_as_record_attachment, NULL};
    struct intake_item           item;
    struct intake_answer         answer;
    TRY(json_item_open(o->bank->catalog, &reader));
    TRY(json_item_read(reader, bytes_str(text), 0, now, &parts, &item));
    if (item.defects_n > 0) {
        log_line(LOG_ERROR, "robot", "what was collected makes no record: %s column=%.*s",
                 item.defects[0].code, (int)item.defects[0].column.n,
                 (const char *)item.defects[0].column.p);
        return GZ_OK;
    }
    TRY(record_make(o->bank, o->db, &item, 0, now, &answer));
    if (answer.result == INTAKE_ACCEPTED)
        return json_put(collected, "record", json_string(answer.record.uuid));
    log_line(LOG_WARNING, "robot", "the loan takes no record of what was collected: %s",
             answer.code);
    return GZ_OK;
}

enum gz_err collected_data_record_as_evidence(const struct robot_task_context *o,
                                              struct bytes contract_no, json_t *collected,
                                              struct bytes pdf, struct time now)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(o->bank->gate);
    char                                   source[EVENT_SOURCE_MAX + 1];
    int64_t                                matter_id;
    if (!witness_clock_is_trusted(o->bank->clock)) return GZ_BUSY;
    TRY(robot_find_loan_by_contract_no(o, contract_no, &matter_id));
    TRY(search_loan_source(o->db, matter_id, source));
    char *text = build_collection_record_json(source, contract_no, collected, now);
    if (text == NULL) return GZ_MEMORY;
    const enum gz_err e = store_collected_data_as_evidence_record(o, text, pdf, now, collected);
    explicit_bzero(text, strlen(text));
    free(text);
    return e;
}
