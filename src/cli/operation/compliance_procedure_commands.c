/* The commands for customer complaints (grievance), compensation, incidents and the service's
 * shutdown (exit). Their help text is generated from the definitions of their input forms. */
#include <stdio.h>

#include "app/procedure/compliance_case.h"
#include "cli/bank_client.h"
#include "cli/commands.h"
#include "cli/operation/service_shutdown_commands.h"
#include "cli/read_password.h"
#include "cli/shown_text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/command_line_options.h"

static void print_form_field_usage(FILE *out, const struct compliance_event_field *m)
{
    const struct form_field *f = &m->field;
    if (m->slot == SLOT_INCIDENT_FACTS) {
        for (const struct incident_fact_definition *x = incident_facts;
             x < incident_facts + INCIDENT_FACTS; x++)
            fprintf(out, "      %s=%s  %s（选填）\n", x->key, x->is_flag ? "true" : "N", x->label);
        return;
    }
    if (f->label == NULL || m->slot == SLOT_FILE) return;
    fprintf(out, "      %s=", f->key);
    for (const struct form_choice *c = f->choices; c != NULL && c->word != NULL; c++)
        fprintf(out, "%s%s", c == f->choices ? "" : "|", c->code);
    if (m->question == QUESTION_NONE)
        fprintf(out, "  %s%s\n", f->label, f->is_optional ? "（选填）" : "");
    else fprintf(out, "  %s：%s\n", f->label, f->hint);
}

static int print_compliance_command_usage(enum procedure_kind kind, FILE *out, int status)
{
    static const char *const extras[] = {"  list --late  列出超过承诺期限的投诉\n",
                                         "  fund  查看风险准备金；fill 和 release 不填编号\n", "",
                                         ""};
    const struct compliance_case_type     *t = &procedure_tables[kind];
    const struct state_machine_event_rule *rows = procedure_machines[kind]->event_rules;
    fprintf(out,
            "usage: guzheng %s ACTION [NUMBER] [KEY=VALUE…] --user NAME"
            " [--socket PATH] [--json]\n",
            t->name);
    fprintf(out,
            "  办理%s，密码从标准输入读取。ACTION 及其填写项：\n"
            "  list  列出清单\n  show  查看详情\n%s",
            t->label, extras[kind]);
    for (size_t i = 0; rows[i].name != NULL; i++) {
        if (t->forms[i].permission == ACT_NONE) continue;
        fprintf(out, "  %s  %s\n", rows[i].name, t->forms[i].label);
        for (const struct compliance_event_field *m = t->forms[i].fields; m->field.key != NULL; m++)
            print_form_field_usage(out, m);
    }
    fputs("退出码：0 已办理，1 被拒绝或未能办理，2 参数错误\n", out);
    if (kind == PROCEDURE_EXIT) fputs(exit_work_usage, out);
    return status;
}

/* Prints the named fields of each object as one line. `names` ends with NULL. */
static void print_fields_of_each_object(const json_t *list, const char *const *names)
{
    JSON_EACH(item, list) {
        for (const char *const *name = names; *name != NULL; name++) {
            const char *text = json_member_str(item, *name);
            if (text[0] != 0) fputs("  ", stdout);
            print_terminal_safe_text(text);
        }
        putchar('\n');
    }
}

static void print_compliance_case_response(json_t *answer)
{
    static const char *const  head[] = {"number", "state", "due", "hour", "title", NULL};
    DEFER(json_unref) json_t *itself = json_pack("[O]", answer);
    const json_t             *groups = json_object_get(answer, "groups");
    if (json_object_get(answer, "says") != NULL) puts(json_member_str(answer, "says"));
    else print_fields_of_each_object(itself, head);
    JSON_EACH(group, groups) print_fields_of_each_object(json_object_get(group, "items"), head);
    print_fields_of_each_object(json_object_get(answer, "facts"),
                                (const char *const[]){"name", "says", NULL});
    print_fields_of_each_object(json_object_get(answer, "story"),
                                (const char *const[]){"at", "what", "by", "says", NULL});
}

static enum gz_err send_compliance_request_to_bank(enum procedure_kind kind, const char *socket,
                                                   json_t *request, json_t **answer)
{
    DEFER(bank_client_close) struct bank_client *bank = NULL;
    DEFER(password_input_fini) struct buf        password = {0};
    DEFER(buf_fini) struct buf                   why = {0};
    char                                         path[32];
    if (json_object_get(request, "user") != NULL) {
        const enum gz_err e = password_input_read(&password, &why);
        if (e != GZ_OK) fprintf(stderr, "guzheng: %.*s", (int)why.n, (const char *)why.p);
        TRY(e);
        json_member_set(request, "password", buf_bytes(&password));
    }
    (void)snprintf(path, sizeof path, "/control/%s", procedure_tables[kind].list_name);
    TRY(bank_client_open(socket, &bank));
    return bank_client_call(bank, path, request, answer);
}

static bool is_field_of_compliance_form(const struct compliance_event_form *form, struct bytes key)
{
    for (const struct compliance_event_field *m = form->fields; m->field.key != NULL; m++) {
        if (m->slot != SLOT_FILE && m->slot != SLOT_INCIDENT_FACTS &&
            bytes_eq(key, bytes_str(m->field.key)))
            return true;
        for (size_t i = 0; m->slot == SLOT_INCIDENT_FACTS && i < INCIDENT_FACTS; i++)
            if (bytes_eq(key, bytes_str(incident_facts[i].key))) return true;
    }
    return bytes_eq(key, BYTES_LIT("reason"));
}

/* Parses the NULL-terminated arguments into `request`. Returns the first invalid one, or NULL. */
static const char *parse_compliance_command_args(enum procedure_kind kind, char **arguments,
                                                 json_t *request)
{
    const struct state_machine_event_rule *rows = procedure_machines[kind]->event_rules;
    const bool  is_fund = kind == PROCEDURE_COMPENSATION && strcmp(arguments[0], FUND_NUMBER) == 0;
    const char *act = is_fund ? "show" : arguments[0];
    size_t      event = 0;
    while (rows[event].name != NULL && strcmp(rows[event].name, act) != 0) event++;
    const bool is_event = rows[event].name != NULL;
    if (!is_event && strcmp(act, "list") != 0 && strcmp(act, "show") != 0) return act;
    json_member_set(request, "act", bytes_str(act));
    if (is_fund || (kind == PROCEDURE_COMPENSATION && is_event && event >= FUND_FILL))
        json_member_set(request, "number", BYTES_LIT(FUND_NUMBER));
    for (char **word = arguments + 1; *word != NULL; word++) {
        const size_t n = strcspn(*word, "=");
        if ((*word)[n] == 0) {
            if (word != arguments + 1 ||
                json_object_set_new(request, "number", json_string(*word)) != 0)
                return *word;
        } else if (!is_event ||
                   !is_field_of_compliance_form(&procedure_tables[kind].forms[event],
                                                bytes_slice(bytes_str(*word), 0, n)) ||
                   json_object_setn_new(request, *word, n, json_string(*word + n + 1)) != 0) {
            return *word;
        }
    }
    return NULL;
}

static int run_compliance_command(enum procedure_kind kind, int argc, char **argv)
{
    DEFER(json_unref) json_t   *request = json_object(), *answer = NULL;
    const char                 *user = "", *socket = NULL;
    bool                        is_json = false, is_late = false, is_help = false;
    const struct command_option options[] = {
        {"user", .text = &user},
        {"socket", .text = &socket},
        {"late", .flag = &is_late, .is_refused = kind != PROCEDURE_GRIEVANCE},
        {"json", .flag = &is_json},
        {"help", .flag = &is_help, .stops_parsing = true},
        {0}};
    if (!options_parse(argc, argv, options)) return print_compliance_command_usage(kind, stderr, 2);
    if (is_help) return print_compliance_command_usage(kind, stdout, 0);
    json_member_set(request, "user", bytes_str(user));
    if (is_late) json_object_set_new(request, "late", json_true());
    if (optind == argc) return print_compliance_command_usage(kind, stderr, 2);
    const char *wrong = parse_compliance_command_args(kind, argv + optind, request);
    if (wrong != NULL) {
        fprintf(stderr, "guzheng: 无法识别的参数 %.*s\n", (int)strcspn(wrong, "="), wrong);
        return print_compliance_command_usage(kind, stderr, 2);
    }
    if (send_compliance_request_to_bank(kind, socket, request, &answer) != GZ_OK) return 1;
    if (is_json) return json_dumpf(answer, stdout, JSON_INDENT(1)) != 0 || putchar('\n') == EOF;
    print_compliance_case_response(answer);
    return 0;
}

int command_grievance(int argc, char **argv)
{
    return run_compliance_command(PROCEDURE_GRIEVANCE, argc, argv);
}

int command_compensation(int argc, char **argv)
{
    return run_compliance_command(PROCEDURE_COMPENSATION, argc, argv);
}

int command_incident(int argc, char **argv)
{
    return run_compliance_command(PROCEDURE_INCIDENT, argc, argv);
}

int command_exit(int argc, char **argv)
{
    if (is_service_shutdown_subcommand(argc, argv)) return service_shutdown_run_command(argc, argv);
    return run_compliance_command(PROCEDURE_EXIT, argc, argv);
}
