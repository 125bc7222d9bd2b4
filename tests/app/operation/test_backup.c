#include <errno.h>

#include "app/operation/backup_runner.h"
#include "app/operation/backup_file_plan.h"
#include "app/operation/restore_backup.h"
#include "base/beijing.h"
#include "folder_fixture.h"
#include "process/court_config.h"
#include "process/process_config.h"

enum { HOUR_S = 3600, DAY_S = 24 * HOUR_S, HALF_PAST_THREE = 210 };

static _Atomic bool              never;
static struct process_to_back_up source;
static struct config            *config;

static void put_file(const char *name, const char *text)
{
    char parent[512];
    (void)snprintf(parent, sizeof parent, "%s", in_folder(name));
    *strrchr(parent, '/') = 0;
    assert_ok(folder_make(parent, 0700));
    assert_ok(file_replace(in_folder(name), bytes_str(text), 0600));
}

/* A node in `old`, whose genesis lies outside of it. */
static int set_up_node(void **state)
{
    DEFER(buf_fini) struct buf why = {0}, engine = {0};
    struct key                 key;
    if (folder_set_up(state) != 0) return 1;
    put_file("common/genesis.json", "{}");
    put_file("common/policy-history.json", "[]");
    put_file("old/log.pem", "a key");
    put_file("old/member.json", "{}");
    put_file("old/submitted", "a line");
    put_file("old/data/chain/submissions", "the chain");
    put_file("old/engine/data/priv_validator_state.json", "{\"height\":\"7\"}");
    assert_ok(buf_addf(&engine, "proxy_app = \"unix://%s/engine.sock\"\n%c", in_folder("old"), 0));
    put_file("old/engine/config/config.toml", (const char *)engine.p);
    put_file("old/node.yaml", "organisation: court.yt\ngenesis: ../common/genesis.json\n"
                              "listen_port: 1\nlog_key: ./log.pem\nwitness_key: witness.pem\n"
                              "submitted: submitted\noutside_witnesses: [\"甲: 乙\"]\n");
    assert_ok(config_read(in_folder("old/node.yaml"), node_config, node_config_n, &config, &why));
    source = (struct process_to_back_up){.label = {BACKUP_NODE, "court.yt", "ab", 0, 0},
                                         .config = config,
                                         .readers.keys_n = 1,
                                         .is_stopping = &never};
    const char *pem = in_folder("old/witness.pem");
    assert_ok(signer_create(pem, SUITE_GM, KEY_WITNESS, BYTES_LIT("w"), &key));
    assert_ok(signer_open(pem, SUITE_GM, KEY_WITNESS, BYTES_LIT("w"), &source.signer));
    assert_ok(signer_create(in_folder("safe"), SUITE_GM, KEY_BACKUP, BYTES_LIT("safe"),
                            &source.readers.keys[0]));
    return folder_make(in_folder("shelf"), 0700) != GZ_OK;
}

static int tear_down_node(void **state)
{
    signer_free(&source.signer);
    config_free(&config);
    return folder_tear_down(state);
}
#define NODE_TEST(name) cmocka_unit_test_setup_teardown(name, set_up_node, tear_down_node)

static enum gz_err make_backup(struct created_backup *made)
{
    DEFER(buf_fini) struct buf why = {0};
    char                       shelf[512];
    (void)snprintf(shelf, sizeof shelf, "%s", in_folder("shelf"));
    const enum gz_err e = backup_create(&source, shelf, made, &why);
    assert_true((e == GZ_OK) == (why.n == 0));
    return e;
}

static enum gz_err restore_as_new(const char *file)
{
    DEFER(buf_fini) struct buf                         why = {0};
    DEFER(restored_backup_fini) struct restored_backup r = RESTORED_BACKUP_NONE;
    const struct backup_restore_options                o = {.backup_path = file,
                                                            .target_folder = in_folder("new"),
                                                            .private_key_path = in_folder("safe")};
    const enum gz_err                                  e = restore_backup(&o, &r, &why);
    assert_true(exists(in_folder("new")) == (e == GZ_OK));
    return e;
}

static void a_node_comes_back_at_another_place(void **)
{
    DEFER(config_free) struct config *c = NULL;
    DEFER(buf_fini) struct buf        why = {0};
    struct created_backup             made;
    assert_ok(make_backup(&made));
    assert_ok(restore_as_new(made.path));
    assert_ok(folder_remove(in_folder("common")));
    assert_ok(config_read(in_folder("new/node.yaml"), node_config, node_config_n, &c, &why));
    assert_true(exists(config_text(c, "genesis")) && exists(config_text(c, "log_key")));
    assert_string_equal(config_text_at(c, "outside_witnesses", 0), "甲: 乙");
    assert_true(exists(in_folder("new/outside/genesis/policy-history.json")));
    assert_true(exists(in_folder("new/member.json")));
    assert_true(
        file_contains(in_folder("new/engine/data/priv_validator_state.json"), BYTES_LIT("7")));
    assert_true(file_contains(in_folder("new/engine/config/config.toml"),
                              bytes_str(in_folder("new/engine.sock"))));
    assert_false(exists(in_folder("new/submitted")) || exists(in_folder("new/data/chain")));
    assert_int_equal(unlink(in_folder("old/log.pem")), 0);
    assert_err(make_backup(&made), GZ_MISSING);
}

static void a_failing_disk_leaves_nothing(void **)
{
    struct created_backup made;
    uint64_t              n = 0;
    for (enum gz_err e = GZ_IO; e != GZ_OK; n++) {
        file_fault_set(FILE_FAULT_ANY, n, ENOSPC);
        e = make_backup(&made);
        file_fault_set(FILE_FAULT_NONE, 0, 0);
        assert_int_equal(rmdir(in_folder("shelf")) == 0, e != GZ_OK);
        assert_ok(folder_make(in_folder("shelf"), 0700));
    }
    assert_true(n > 4);
    n = 0;
    for (enum gz_err e = GZ_IO; e != GZ_OK; n++) {
        file_fault_set(FILE_FAULT_WRITE, n, ENOSPC);
        e = restore_as_new(made.path);
    }
    assert_true(n > 4);
}

/* Anybody who has the public key can seal what he likes. */
static void no_path_leaves_the_folder(void **)
{
    static const char *const places[] = {"../out", "a/../../out", "/", "a//b", ".", ""};
    char                     label[BACKUP_LABEL_SIZE];
    backup_label_encode(&source.label, label);
    for (size_t i = 0; i < 2 * COUNT_OF(places); i++) {
        DEFER(buf_fini) struct buf            file = {0}, plain = {0};
        DEFER(envelope_free) struct envelope *e = NULL;
        const char   *place = strcmp(places[i / 2], "/") == 0 ? in_folder("out") : places[i / 2];
        const uint8_t head[] = {i % 2 == 0 ? 'F' : 'D', 0, 0, 0, (uint8_t)strlen(place)};
        assert_ok(buf_add(&plain, BYTES_OF(head)));
        assert_ok(buf_add_str(&plain, place));
        assert_ok(envelope_begin_encryption(&source.readers, BACKUP_KIND, label, &e, &file));
        assert_ok(envelope_encrypt_piece(e, buf_bytes(&plain), ENVELOPE_NOT_LAST, &file));
        assert_ok(file_replace(in_folder("made-up"), buf_bytes(&file), 0600));
        char made_up[512];
        (void)snprintf(made_up, sizeof made_up, "%s", in_folder("made-up"));
        assert_err(restore_as_new(made_up), GZ_MISMATCH); /* and not that it is cut */
        assert_false(exists(in_folder("out")));
    }
}

static void every_path_of_a_configuration_has_its_way(void **)
{
    const struct config_row *const tables[] = {bank_config, court_config, witness_config,
                                               node_config};
    const size_t counts[] = {bank_config_n, court_config_n, witness_config_n, node_config_n};
    for (size_t t = 0; t < COUNT_OF(tables); t++)
        for (const struct config_row *r = tables[t]; r < tables[t] + counts[t]; r++)
            if (r->type == CONFIG_PATH && !backup_plan_has_rule_for_path_setting(r->name))
                fail_msg("backup_file_plan.c does not say what becomes of %s", r->name);
}

static void daily_weekly_and_after_new_master_keys(void **)
{
    const int64_t       at = beijing_midnight((struct date){2027, 3, 1}).s + HALF_PAST_THREE * 60;
    struct backup_state s = {
        .folder_backup_s = at + 5, .folder_backup_generation = 1, .tested_s = at + 9};
    assert_int_equal(backup_task_due_now(&s, 1, HALF_PAST_THREE, at + DAY_S - 1),
                     BACKUP_NOTHING_DUE);
    assert_int_equal(backup_task_due_now(&s, 1, HALF_PAST_THREE, at + DAY_S), BACKUP_MAKE_DUE);
    assert_int_equal(backup_task_due_now(&s, 2, HALF_PAST_THREE, at + 60), BACKUP_MAKE_DUE);
    assert_int_equal(backup_task_due_now(&s, 1, HALF_PAST_THREE, at - 2 * DAY_S), BACKUP_MAKE_DUE);
    s.folder_backup_s += 7 * DAY_S;
    assert_int_equal(backup_task_due_now(&s, 1, HALF_PAST_THREE, s.folder_backup_s),
                     BACKUP_NOTHING_DUE);
    assert_int_equal(backup_task_due_now(&s, 1, HALF_PAST_THREE, s.folder_backup_s + 4),
                     BACKUP_CHECK_DUE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {NODE_TEST(a_node_comes_back_at_another_place),
                                       NODE_TEST(a_failing_disk_leaves_nothing),
                                       NODE_TEST(no_path_leaves_the_folder),
                                       cmocka_unit_test(every_path_of_a_configuration_has_its_way),
                                       cmocka_unit_test(daily_weekly_and_after_new_master_keys)};
    RUN_TESTS(tests);
}
