#include "app/operation/pair_report.h"

#include <pthread.h>

#include "base/beijing.h"
#include "host/json_object_builder.h"

static struct {
    pthread_mutex_t    lock;
    struct pair_report report;
} published = {.lock = PTHREAD_MUTEX_INITIALIZER};

/* Returns the machine's role according to the pair's lease in the database. After a crash and
 * restart, the lease may name a machine as both active and standby; it then counts as the
 * standby. */
enum pair_role pair_role_from_lease(const struct lease_state *s, const char *machine_id)
{
    if (s->standby.is_alive && strcmp(s->standby.installation_id, machine_id) == 0)
        return PAIR_STANDBY;
    return s->active.is_alive && strcmp(s->active.installation_id, machine_id) == 0 ? PAIR_ACTIVE
                                                                                    : PAIR_NONE;
}

const char *pair_report_problem_text(const struct pair_report *r)
{
    const struct lease_state *s = &r->lease;
    if (r->is_database_unreachable) return "无法连接数据库，所示为此前的状态：请检查数据库与网络";
    if (pair_role_from_lease(s, s->active.installation_id) != PAIR_ACTIVE)
        return "主机未运行：请等待备机接管，或启动服务";
    if (!s->standby.is_alive) return "备机未运行：请启动备机上的服务，并查看其日志";
    if (strcmp(s->active.settings_digest, s->standby.settings_digest) == 0) return NULL;
    return "两台机器启动时的配置、密钥或规则文件不同：请同步后重启，先备机后主机";
}

int machine_id_host_name_length(const char *machine_id)
{
    return (int)strcspn(machine_id, ":");
}

static json_t *host_name_json(const char *machine_id)
{
    return machine_id[0] == 0
               ? json_null()
               : json_stringn(machine_id, (size_t)machine_id_host_name_length(machine_id));
}

static json_t *pair_machine_json(const struct pair_node *m, const char *own_machine_id)
{
    if (m->installation_id[0] == 0) return json_null();
    return JSON_OBJECT_OF(
        PUT("host", host_name_json(m->installation_id)), PUT("version", m->version),
        PUT("is_alive", m->is_alive),
        PUT("is_this_machine", (bool)(strcmp(m->installation_id, own_machine_id) == 0)));
}

static json_t *encode_takeover(const struct lease_takeover *t)
{
    if (t->epoch == 0) return json_null();
    return JSON_OBJECT_OF(PUT("epoch", t->epoch), PUT("at", json_of_epoch_ms_or_null(t->at_ms)),
                          PUT("is_planned", (bool)(t->failed_holder[0] == 0)),
                          PUT("from", host_name_json(t->failed_holder)),
                          PUT("to", host_name_json(t->successor)));
}

static json_t *format_pair_machine_status(const struct pair_node *m, const char *own_machine_id)
{
    if (m->installation_id[0] == 0) return json_string("无");
    return json_sprintf("%.*s%s  版本 %s%s", machine_id_host_name_length(m->installation_id),
                        m->installation_id,
                        strcmp(m->installation_id, own_machine_id) == 0 ? "（本机）" : "",
                        m->version, m->is_alive ? "" : "  无响应");
}

static json_t *describe_last_takeover(const struct lease_takeover *t)
{
    char      at[TIME_TEXT_SIZE];
    const int successor_n = machine_id_host_name_length(t->successor);
    if (t->epoch == 0) return json_string("暂无记录");
    time_encode((struct time){.s = t->at_ms / 1000}, BEIJING_MINUTES, at);
    const char *clock = strchr(at, 'T') + 1;
    if (t->failed_holder[0] == 0)
        return json_sprintf("最近一次 %.10s %.8s（北京时间）：计划内交接，由 %.*s 接管", at, clock,
                            successor_n, t->successor);
    if (strcmp(t->failed_holder, t->successor) == 0)
        return json_sprintf("最近一次 %.10s %.8s（北京时间）：%.*s 故障，重启后自行接管", at, clock,
                            successor_n, t->successor);
    return json_sprintf("最近一次 %.10s %.8s（北京时间）：%.*s 故障，由 %.*s 接管", at, clock,
                        machine_id_host_name_length(t->failed_holder), t->failed_holder,
                        successor_n, t->successor);
}

static json_t *pair_report_as_display_lines(const struct pair_report *r)
{
    return json_pack("[{ss so} {ss so} {ss so}]", "name", "主机", "says",
                     format_pair_machine_status(&r->lease.active, r->own_machine_id), "name",
                     "备机", "says",
                     format_pair_machine_status(&r->lease.standby, r->own_machine_id), "name",
                     "切换", "says", describe_last_takeover(&r->last_takeover));
}

json_t *pair_report_encode(const struct pair_report *r)
{
    static const char *const roles[] = {
        [PAIR_NONE] = "none", [PAIR_STANDBY] = "standby", [PAIR_ACTIVE] = "active"};
    const char *trouble = pair_report_problem_text(r);
    return JSON_OBJECT_OF(PUT("role", roles[r->role]), PUT("is_ready", (bool)(trouble == NULL)),
                          PUT_OR_NULL("trouble", trouble), PUT("epoch", r->lease.epoch),
                          PUT("takeovers", r->last_takeover.unplanned_count),
                          PUT("active", pair_machine_json(&r->lease.active, r->own_machine_id)),
                          PUT("standby", pair_machine_json(&r->lease.standby, r->own_machine_id)),
                          PUT("last_takeover", encode_takeover(&r->last_takeover)),
                          PUT("lines", pair_report_as_display_lines(r)));
}

void pair_report_publish(const struct pair_report *r)
{
    pthread_mutex_lock(&published.lock);
    published.report = *r;
    pthread_mutex_unlock(&published.lock);
}

json_t *pair_report_encode_published(void)
{
    pthread_mutex_lock(&published.lock);
    const struct pair_report r = published.report;
    pthread_mutex_unlock(&published.lock);
    return r.role == PAIR_NONE ? NULL : pair_report_encode(&r);
}
