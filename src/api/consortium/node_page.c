#include "api/consortium/node_page.h"

#include <string.h>

#include "api/consortium/fingerprint_route.h"
#include "base/text.h"
#include "base/time.h"
#include "consortium/block_governance.h"
#include "core/base64.h"
#include "host/alarm.h"

enum { BEIJING = 8 * 60, CHECKPOINTS_SHOWN = 6 };

static const char head[] =
    "<!DOCTYPE html><html lang=\"zh-CN\"><head><meta charset=\"utf-8\">"
    "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">"
    "<title>固证联盟链</title><style>"
    "body{font-family:sans-serif;max-width:62em;margin:1.5em auto;padding:0 1em;line-height:1.6;"
    "color:#222}h1{font-size:1.5em;margin:0}h2{font-size:1.15em;margin:1.8em 0 .4em}"
    "dl{display:grid;grid-template-columns:repeat(auto-fit,minmax(9.5em,1fr));gap:.6em;"
    "margin:1em 0}"
    "dl div{background:#f4f6f8;border-radius:.4em;padding:.5em .8em}dt{color:#555;font-size:.85em}"
    "dd{margin:0;font-size:1.25em}table{border-collapse:collapse;width:100%}"
    "td,th{border-bottom:1px solid #ddd;text-align:left;padding:.35em .5em}"
    "th{color:#555;font-weight:normal;font-size:.85em;white-space:nowrap}"
    "td.n,th.n{text-align:right}"
    "code{word-break:break-all}.good{color:#176b2c}.alarm{color:#a00;font-weight:bold}"
    "p.alarm{background:#fdecec;border-radius:.4em;padding:.5em .8em;margin:.5em 0}"
    "form{display:flex;gap:.5em}input{flex:1;min-width:0;font:inherit;padding:.35em .5em}"
    "button{font:inherit;padding:.35em 1em}.note{color:#555;font-size:.85em}"
    "</style></head><body><h1>固证联盟链</h1>";

/* The node as it was when the page was asked for. */
struct seen {
    const struct node_site       *site;
    struct cosign_exchange_status exchange;
    struct block_log_status       log;
    struct patrol_status          patrol;
    struct engine_status          engine;
    bool                          has_engine; /* it has answered */
};

static void look(const struct node_site *s, struct seen *out)
{
    struct chain_node *n = s->node;
    out->site = s;
    chain_node_exchange(n, &out->exchange);
    block_log_status(chain_node_log(n), &out->log);
    chain_node_patrol(n, &out->patrol);
    out->has_engine = engine_status(chain_node_engine(n), &out->engine) == GZ_OK;
}

/* --- what must be looked at ------------------------------------------------------------------- */

static enum gz_err add_alarm(bool is, const char *who, const char *what, unsigned *n,
                             struct buf *out)
{
    if (!is) return GZ_OK;
    ++*n;
    return buf_addf(out, "<p class=\"alarm\">%s%s</p>", who, what);
}

/* What a disk has altered, or a person. */
static enum gz_err add_damage(const struct patrol_status *p, unsigned *n, struct buf *out)
{
    if (!p->is_bad) return GZ_OK;
    ++*n;
    return buf_addf(out,
                    "<p class=\"alarm\">本节点的账本有损坏：chain/%s 偏移 %llu。请停止节点，以 "
                    "guzheng fsck --repair 取回</p>",
                    p->damage.file, (unsigned long long)p->damage.offset);
}

static enum gz_err add_proofs(unsigned proofs, unsigned *n, struct buf *out)
{
    if (proofs == 0) return GZ_OK;
    ++*n;
    return buf_addf(out,
                    "<p class=\"alarm\">evidence 目录有 %u 件违规证据待处理；处理后移出该目录</p>",
                    proofs);
}

static enum gz_err add_own_alarms(const struct seen *s, unsigned *n, struct buf *out)
{
    const struct block_log_status *log = &s->log;
    TRY(add_alarm(log->has_failed, "", "本节点无法写入磁盘，已停止", n, out));
    TRY(add_alarm(s->exchange.is_stopped, "",
                  "链上有以本机构名义、却非本机构发出的条目，已停止共签", n, out));
    TRY(add_alarm(!s->exchange.clock_is_trusted, "", "本节点时钟不可信，暂不共签", n, out));
    TRY(add_alarm(!s->has_engine, "", "本机的共识引擎无响应", n, out));
    TRY(add_alarm(chain_node_stands_still(s->site->node), "",
                  "其他成员仍在出块，本机共识引擎停滞，已触发重启：请核对时钟与引擎日志", n, out));
    TRY(add_alarm(log->is_missing, "", "各成员均无法获取下一区块引用的交易：本节点已暂停", n, out));
    TRY(add_alarm(log->is_below_minimum, "", "有表决权的成员不足 4 家：任何一家停止，链即停止", n,
                  out));
    TRY(add_alarm(log->conflicts > 0, "", "有机构为同一编号签署了两份不同的交易，证据已保存", n,
                  out));
    TRY(add_alarm(alarm_cause_of(ALARM_QUORUM_LOST) != ALARM_NONE, "",
                  "可表决的成员不足，链已暂停出块：记录不会丢失，成员恢复后自动继续", n, out));
    TRY(add_alarm(alarm_cause_of(ALARM_KEYS_NOT_IN_FORCE) != ALARM_NONE, "",
                  alarm_row_of(ALARM_KEYS_NOT_IN_FORCE)->sentence, n, out));
    TRY(add_damage(&s->patrol, n, out));
    return add_proofs(chain_node_count_proofs(s->site->node), n, out);
}

static bool has_tunnel(const struct seen *s)
{
    return strcmp(s->site->tunnel, "gm") == 0;
}

/* What was promised and is not so stands red below: above it not all is well. */
static enum gz_err add_all_well(const struct seen *s, struct buf *out)
{
    const bool is_declared = node_is_declared(s->site);
    if (has_tunnel(s) && is_declared) return buf_add_str(out, "<p class=\"good\">一切正常</p>");
    TRY(buf_add_str(out, "<p><b>运行正常，但与申报不同</b>："));
    if (!has_tunnel(s)) TRY(buf_add_str(out, "成员之间的链路未使用国密隧道。"));
    if (!is_declared) TRY(buf_add_str(out, "成员与申报名单不符。"));
    return buf_add_str(out, "</p>");
}

/* Why a member cannot do all that members do; NULL: it can. */
static const char *standing_sentence(const struct seen *s, const char *member)
{
    switch (block_log_standing(chain_node_log(s->site->node), member)) {
    case LOG_FROZEN: return " 已由各成员表决冻结，不能提交";
    case LOG_SUSPENDED: return " 已由各成员表决暂停，不能提交，也不能表决";
    default: return NULL;
    }
}

static enum gz_err add_alarms(const struct seen *s, struct buf *out)
{
    unsigned n = 0;
    TRY(add_own_alarms(s, &n, out));
    for (size_t i = 0; i < s->exchange.members_n; i++) {
        const struct cosign_exchange_member *m = &s->exchange.members[i];
        TRY(add_alarm(m->is_forked, m->name, " 出示了不一致的账本历史，证据已保存", &n, out));
        TRY(add_alarm(s->log.size > 0 && !m->is_reached, m->name, " 无法连接", &n, out));
        const char *decided = standing_sentence(s, m->name);
        TRY(add_alarm(decided != NULL, m->name, decided, &n, out));
    }
    if (n > 0) return GZ_OK;
    TRY(add_all_well(s, out));
    return buf_add_str(out, "<p class=\"note\">本页不检查区块是否落后，也不含磁盘和内存的告警："
                            "请运行 guzheng chain status。</p>");
}

/* --- this node -------------------------------------------------------------------------------- */

static enum gz_err add_fact(const char *name, uint64_t value, const char *unit, struct buf *out)
{
    return buf_addf(out, "<div><dt>%s</dt><dd>%llu%s</dd></div>", name, (unsigned long long)value,
                    unit);
}

/* Something that is or is not as it was declared. */
static enum gz_err add_promise(const char *name, bool is_kept, const char *kept, const char *broken,
                               struct buf *out)
{
    return buf_addf(out, "<div><dt>%s</dt><dd class=\"%s\">%s</dd></div>", name,
                    is_kept ? "good" : "alarm", is_kept ? kept : broken);
}

static const char *engine_word(const struct seen *s)
{
    if (!s->has_engine) return "无响应";
    return s->engine.is_catching_up ? "追赶中" : "正常";
}

/* How much of the copy has been read again, in hundredths. */
static unsigned patrolled(const struct seen *s)
{
    const uint64_t size = s->log.size;
    return size == 0 || s->patrol.size >= size ? 100 : (unsigned)(s->patrol.size * 100 / size);
}

static enum gz_err add_facts(const struct seen *s, struct buf *out)
{
    struct chain_node     *n = s->site->node;
    struct block_head      now;
    struct kept_checkpoint newest = {0};
    block_log_head(chain_node_log(n), &now);
    (void)!checkpoint_store_newest(chain_node_checkpoints(n), NULL, &newest);
    TRY(buf_add_str(out, "<dl>"));
    TRY(add_fact("区块高度", now.state.height, "", out));
    TRY(add_fact("条目", now.state.size, "", out));
    TRY(add_fact("已发布（过门限共签）", newest.size, "", out));
    TRY(add_fact("最近一分钟", chain_node_last_minute(n), " 条", out));
    TRY(add_fact("待入块", s->log.waiting, " 笔", out));
    TRY(buf_addf(out, "<div><dt>共识引擎</dt><dd>%s，已连接 %u 家</dd></div>", engine_word(s),
                 s->engine.peers));
    TRY(add_fact("账本自检", patrolled(s), "%", out));
    TRY(add_promise("成员构成", node_is_declared(s->site), "与申报一致", "与申报不同", out));
    TRY(add_promise("链路国密", has_tunnel(s), "国密隧道", "未满足", out));
    TRY(buf_add_str(out, "</dl><p class=\"note\">根哈希 <code>"));
    TRY(base64_add(BASE64_STD_PADDED, BYTES_OF(now.state.root.b), out));
    return buf_add_str(out, "</code></p>");
}

/* --- members and checkpoints ------------------------------------------------------------------ */

static enum gz_err add_time(uint64_t seconds, struct buf *out)
{
    char text[TIME_TEXT_SIZE] = "";
    if (seconds == 0) return buf_add_str(out, "—");
    time_encode((struct time){(int64_t)seconds, 0}, BEIJING, text);
    return buf_addf(out, "%.10s %.8s", text, text + sizeof "2026-11-25T" - 1);
}

/* size: of this node's chain. Of an empty one there is nothing to ask the others for. */
static enum gz_err add_member(const struct cosign_exchange_member *m, uint64_t size,
                              enum log_standing standing, struct buf *out)
{
    const char *word = "<td class=\"good\">正常";
    if (size == 0) word = "<td>尚无共签";
    if (standing == LOG_FROZEN) word = "<td class=\"alarm\">已冻结";
    if (standing == LOG_SUSPENDED) word = "<td class=\"alarm\">已暂停";
    if (standing == LOG_REMOVED) word = "<td>已退出";
    if (size > 0 && !m->is_reached) word = "<td class=\"alarm\">无法连接";
    if (m->is_forked) word = "<td class=\"alarm\">历史不一致";
    TRY(buf_addf(out, "<tr><td>%s</td><td class=\"n\">%llu</td><td class=\"n\">%llu</td><td>",
                 m->name, (unsigned long long)m->size,
                 (unsigned long long)(size > m->size ? size - m->size : 0)));
    TRY(add_time(m->time, out));
    return buf_addf(out, "</td>%s</td></tr>", word);
}

static enum gz_err begin_members(const char *title, struct buf *out)
{
    return buf_addf(out,
                    "<h2>%s</h2><table><tr><th>机构</th><th class=\"n\">共签至</th>"
                    "<th class=\"n\">落后</th><th>共签时间</th><th>状态</th></tr>",
                    title);
}

/* Who cosigns from outside of the chain; only where the node hands checkpoints to somebody. */
static enum gz_err add_outside(struct outside_witnesses *x, uint64_t size, struct buf *out)
{
    if (outside_witnesses_count(x) == 0) return GZ_OK;
    TRY(begin_members("链外见证方", out));
    for (size_t i = 0; i < outside_witnesses_count(x); i++) {
        struct outside_witness w;
        outside_witnesses_status(x, i, &w);
        const struct cosign_exchange_member row = {
            .name = w.name, .size = w.size, .time = w.time, .is_reached = w.is_reached};
        TRY(add_member(&row, size, LOG_ACTIVE, out));
    }
    return buf_add_str(out, "</table>");
}

static enum gz_err add_members(const struct node_site *s, const struct cosign_exchange_status *x,
                               struct buf *out)
{
    const uint64_t size = chain_size(block_log_chain(chain_node_log(s->node)));
    TRY(begin_members("成员", out));
    for (size_t i = 0; i < x->members_n; i++)
        TRY(add_member(&x->members[i], size,
                       block_log_standing(chain_node_log(s->node), x->members[i].name), out));
    TRY(buf_add_str(out, "</table>"));
    return add_outside(chain_node_outside(s->node), size, out);
}

/* Names of witnesses on a kept checkpoint; the log's own line bears the chain's name. */
static enum gz_err add_signers(struct bytes wire, struct buf *out)
{
    struct note       note;
    struct checkpoint c;
    struct note_line  line;
    const char       *between = "";
    TRY(note_decode(wire, &note));
    TRY(checkpoint_decode(note.text, &c));
    while (note_next_line(&note.lines, &line)) {
        if (bytes_eq(line.name, c.origin)) continue;
        TRY(buf_addf(out, "%s%.*s", between, (int)line.name.n, (const char *)line.name.p));
        between = "、";
    }
    return GZ_OK;
}

static enum gz_err add_checkpoints(const struct node_site *s, struct buf *out)
{
    uint64_t below = UINT64_MAX;
    TRY(buf_add_str(out, "<h2>最近的检查点</h2><table><tr><th class=\"n\">条目至</th>"
                         "<th>过门限时间</th><th>共签机构</th></tr>"));
    for (unsigned i = 0; i < CHECKPOINTS_SHOWN; i++) {
        DEFER(buf_fini) struct buf note = {0};
        struct kept_checkpoint     c;
        if (checkpoint_store_before(chain_node_checkpoints(s->node), below, &note, &c) != GZ_OK)
            break;
        TRY(buf_addf(out, "<tr><td class=\"n\">%llu</td><td>", (unsigned long long)c.size));
        TRY(add_time(c.quorum_time, out));
        TRY(buf_add_str(out, "</td><td>"));
        TRY(add_signers(buf_bytes(&note), out));
        TRY(buf_add_str(out, "</td></tr>"));
        below = c.size;
    }
    return buf_add_str(out, "</table><p class=\"note\">时间为北京时间。</p>");
}

/* --- search ----------------------------------------------------------------------------------- */

static enum gz_err add_entry(const struct node_site *s, uint64_t index, struct buf *out)
{
    struct chain_entry e;
    uint64_t           by = 0;
    bool               has = false;
    TRY(chain_entry(block_log_chain(chain_node_log(s->node)), index, &e));
    TRY(buf_addf(out, "<p>第 %llu 条：机构 %.*s，交易 %llu，哈希值 <code>",
                 (unsigned long long)index, (int)e.org.n, (const char *)e.org.p,
                 (unsigned long long)e.submission_seq));
    TRY(base64_add(BASE64_URL_BARE, BYTES_OF(e.fingerprint.b), out));
    TRY(buf_add_str(out, "</code>"));
    TRY(block_log_superseded(chain_node_log(s->node), index, &has, &by));
    if (has)
        TRY(buf_addf(out, "，已由<a href=\"/chain?q=%llu\">第 %llu 条</a>更正",
                     (unsigned long long)by, (unsigned long long)by));
    return buf_add_str(out, "</p>");
}

/* What was typed: a number is an index, all else a fingerprint. Nothing of it is written back. */
static enum gz_err add_found(const struct node_site *s, struct bytes typed, struct buf *out)
{
    uint64_t    found[FINGERPRINTS_FOUND_MAX];
    struct hash fingerprint;
    size_t      n = 0;
    if (text_to_u64(typed, INT64_MAX, &found[0]) == GZ_OK)
        n = found[0] < chain_size(block_log_chain(chain_node_log(s->node)));
    else if (fingerprint_read(typed, &fingerprint) == GZ_OK)
        TRY(fingerprint_index_find(chain_node_fingerprints(s->node), &fingerprint, found, &n));
    else return buf_add_str(out, "<p>输入的内容既不是序号，也不是哈希值（43 个字符）。</p>");
    if (n == 0) return buf_add_str(out, "<p>链上无此条目。</p>");
    for (size_t i = 0; i < n; i++) TRY(add_entry(s, found[i], out));
    return GZ_OK;
}

static enum gz_err add_search(const struct node_site *s, const struct http_request *r,
                              struct buf *out)
{
    const char  *typed = http_query(r, "q");
    struct bytes text = bytes_str(typed == NULL ? "" : typed);
    while (text.n > 0 && text.p[0] == ' ') text = bytes_slice(text, 1, text.n); /* as pasted */
    while (text.n > 0 && text.p[text.n - 1] == ' ') text.n--;
    TRY(buf_add_str(
        out, "<form method=\"get\" action=\"/chain\"><input name=\"q\" aria-label=\"序号或哈希值\" "
             "placeholder=\"条目的序号或哈希值\"><button>查找</button></form>"));
    return text.n == 0 ? GZ_OK : add_found(s, text, out);
}

enum gz_err node_handle_page(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    const struct node_site *s = ctx;
    const struct bytes      origin =
        ledger_origin(chain_ledger(block_log_chain(chain_node_log(s->node))));
    struct seen seen = {0};
    struct buf *out = &reply->body;
    look(s, &seen);
    /* Names and origins are of a narrow alphabet, so nothing needs to be escaped. */
    TRY(buf_add_str(out, head));
    TRY(buf_addf(out, "<p class=\"note\">链 <code>%.*s</code>，本节点属于 <b>%s</b></p>",
                 (int)origin.n, (const char *)origin.p, s->organisation));
    TRY(add_alarms(&seen, out));
    TRY(add_search(s, r, out));
    TRY(add_facts(&seen, out));
    TRY(add_members(s, &seen.exchange, out));
    TRY(add_checkpoints(s, out));
    TRY(buf_add_str(out, "<p class=\"note\">链上不含个人信息：仅有机构名、哈希值与编号。"
                         "</p></body></html>"));
    reply->status = 200;
    reply->content_type = "text/html; charset=utf-8";
    return GZ_OK;
}
