#include "process/process_config.h"

#include <string.h>

#include "app/evidence/destroy_order.h"
#include "app/litigation/filing/court_client.h"
#include "compliance/closed_units.h"
#include "consortium/outside_witnesses.h"
#include "core/submission.h"
#include "process/alarm_watch.h"
#include "process/backup_config.h"
#include "process/directory_config.h"
#include "process/expiry_watch.h"
#include "process/node_urls.h"
#include "process/process_journal.h"
#include "process/reminder_ways.h"
#include "store/people/stand_in.h"

enum { PORT_MAX = 65535, ADDRESS_MAX = 45 };

/* Rows of one kind, and those that bank and witness have alike. */
#define PATH_ROW(row, default_path, says)                                                          \
    {.name = row,                                                                                  \
     .type = CONFIG_PATH,                                                                          \
     .min = 1,                                                                                     \
     .max = PROCESS_PATH_MAX,                                                                      \
     .preset = default_path,                                                                       \
     .sentence = says}
#define CHOICE_ROW(row, words, default_word, says)                                                 \
    {.name = row, .type = CONFIG_CHOICE, .choices = words, .preset = default_word, .sentence = says}
#define URL_ROW(row)                                                                               \
    {.name = row,                                                                                  \
     .type = CONFIG_STRING,                                                                        \
     .min = 8,                                                                                     \
     .max = PROCESS_URL_MAX,                                                                       \
     .sentence = "日志的地址，如 http://127.0.0.1:18080；仅从该地址获取交易"}
#define ORGANISATION_ROW                                                                           \
    {.name = "organisation",                                                                       \
     .type = CONFIG_STRING,                                                                        \
     .min = 1,                                                                                     \
     .max = SUBMISSION_ORG_MAX,                                                                    \
     .sentence = "本机构在创世文件中的名称，如 ccb.sd"}
#define ADDRESS_ROW                                                                                \
    {.name = "listen_address",                                                                     \
     .type = CONFIG_STRING,                                                                        \
     .min = 2,                                                                                     \
     .max = ADDRESS_MAX,                                                                           \
     .preset = "127.0.0.1",                                                                        \
     .sentence = "监听的 IP 地址；明文 HTTP 只在本机回环地址"                                      \
                 "提供，对外由网关转发"}
#define PORT_ROW                                                                                   \
    {.name = "listen_port",                                                                        \
     .type = CONFIG_INTEGER,                                                                       \
     .max = PORT_MAX,                                                                              \
     .sentence = "监听端口；0 为任一空闲端口，启动时写入日志"}
#define TOKEN_ROW(row, says)                                                                       \
    {.name = row, .type = CONFIG_STRING, .max = 32, .preset = "", .sentence = says}
#define TOKEN_PIN_ROW(row)                                                                         \
    {.name = row,                                                                                  \
     .type = CONFIG_PATH,                                                                          \
     .max = PROCESS_PATH_MAX,                                                                      \
     .preset = "",                                                                                 \
     .sentence = "该设备口令 (PIN) 的文件，权限 0600；口令错误只试一次"}
#define GENESIS_ROW PATH_ROW("genesis", NULL, "创世文件 genesis.json，联盟各方逐字节相同")
#define MIRROR_ROW                                                                                 \
    CHOICE_ROW("mirror", "full|none", "full",                                                      \
               "full 为保存并逐笔核验完整副本；none 仅核验检查点，不能计入本联盟的共签门限")
#define OTHER_ADDRESS_ROW                                                                          \
    CHOICE_ROW("test_allow_other_address", "false|true", "false",                                  \
               "仅供测试：允许回环以外的监听地址，且只应在没有外部路由的网络中使用")

#define OPTIONAL_ROW(row, kind, longest, says)                                                     \
    {.name = row, .type = kind, .max = longest, .preset = "", .sentence = says}

static const struct config_row closed_branch_fields[] = {
    {.name = "name", .type = CONFIG_STRING, .min = 1, .max = 96, .sentence = "已撤并支行的名称"},
    {.name = "successor", .type = CONFIG_STRING, .min = 1, .max = 96, .sentence = "承接支行的名称"},
};

const struct config_row bank_config[] = {
    ORGANISATION_ROW,
    GENESIS_ROW,
    ADDRESS_ROW,
    PORT_ROW,
    {.name = "api_address",
     .type = CONFIG_STRING,
     .min = 2,
     .max = ADDRESS_MAX,
     .preset = "127.0.0.1",
     .sentence = "api_port 监听的 IP 地址；该端口不鉴别调用方，只限本机回环地址"},
    {.name = "api_port",
     .type = CONFIG_INTEGER,
     .max = PORT_MAX,
     .preset = "0",
     .sentence = "推送接口 (POST /v1/evidence) 供本机脚本使用的端口，不验签；0 为不开放"},
    {.name = "calls_port",
     .type = CONFIG_INTEGER,
     .max = PORT_MAX,
     .preset = "0",
     .sentence = "签名接口在本机回环地址上的端口，供已登记的接入方经网关调用；0 为不开放"},
    {.name = "calls_url",
     .type = CONFIG_STRING,
     .max = PROCESS_URL_MAX - 1,
     .preset = "",
     .sentence = "签名接口的对外地址，如 https://calls.bank.example；请求签名以此为准"},
    {.name = "calls_gateway_header",
     .type = CONFIG_STRING,
     .max = ADDRESS_MAX,
     .preset = "X-Guzheng-Caller",
     .sentence = "网关写明客户端证书所属接入方的首部名称；留空则不核对，仅限没有网关的试验环境"},
    {.name = "calls_seal_key",
     .type = CONFIG_PATH,
     .max = PROCESS_PATH_MAX,
     .preset = "",
     .sentence = "解密请求体的私钥 (keygen --purpose seal)，权限 0600；留空则不接受加密的请求体"},
    CHOICE_ROW("sandbox", "false|true", "false", "true 为联调环境：尚未批准上线的接入方也可调用"),
    {.name = "log_key",
     .type = CONFIG_PATH,
     .max = PROCESS_PATH_MAX,
     .preset = "",
     .sentence = "日志私钥（检查点签名），PKCS#8 PEM，权限 0600；设有 node_url 的无需填写"},
    NODE_URL_ROW("留空为自行保存日志"),
    PATH_ROW("submission_key", NULL, "链上交易私钥，PKCS#8 PEM，权限 0600"),
    PATH_ROW("receipt_key", NULL, "回执私钥，PKCS#8 PEM，权限 0600"),
    PATH_ROW("folder", "data", "数据目录；日志在其中的 log 目录"),
    PATH_ROW("vault_folder", "data/vault", "业务库：加密保存业务类原件的目录"),
    PATH_ROW("master_key", NULL, "业务库主密钥文件，权限 0600；丢失则无法解密，须另行备份"),
    PATH_ROW("database", "data/bank.sqlite", "SQLite 数据库文件；其中业务字段以业务库密钥加密"),
    PATH_ROW("identity_folder", "data/identity", "身份库：加密保存可识别个人的原件的目录"),
    PATH_ROW("identity_master_key", "identity-master.key",
             "身份库主密钥文件，权限 0600，首次启用时自动生成；与业务库主密钥分开保管、分开备份"),
    PATH_ROW("identity_database", "data/identity.sqlite",
             "身份库的 SQLite 数据库文件：姓名、证件号、电话、账号等字段，以身份库密钥加密"),
    OPTIONAL_ROW("master_device", CONFIG_PATH, PROCESS_PATH_MAX,
                 "SDF 密码设备的设备文件；两把主密钥由该设备保护时填写，见 docs/ops/device.md"),
    {.name = "token_module",
     .type = CONFIG_PATH,
     .max = PROCESS_PATH_MAX,
     .preset = "",
     .sentence = "PKCS#11 模块（共享库）；主密钥由其中的密码设备保护时填写"},
    TOKEN_ROW("master_token", "保护业务库主密钥的密码设备标签；"
                              "留空则主密钥直接存于 master_key 文件中"),
    TOKEN_PIN_ROW("master_pin_file"),
    TOKEN_ROW("identity_token", "保护身份库主密钥的密码设备标签；留空则直接存于文件中"),
    TOKEN_PIN_ROW("identity_pin_file"),
    AUDIT_ROWS,
    DATABASE_SERVER_ROWS,
    OBJECT_STORE_ROWS,
    PAIR_ROWS,
    BACKUP_ROWS,
    JOURNAL_ROWS,
    CHOICE_ROW(
        "keeper_file_with_backups", "false|true", "false",
        "true 为每份备份都带有封存的主密钥，backup_folder 中另存一份；否则只放在 journal_folder"),
    {.name = "operators",
     .type = CONFIG_STRINGS,
     .max = DESTROY_OPERATORS_MAX,
     .preset = "",
     .sentence = "经办人公钥（keygen --purpose operator 的输出）：可签销毁指令，可增减留存要求"},
    PATH_ROW("submitted", "data/submitted", "已发出交易的摘要，每笔一行，发出前写入并落盘"),
    PATH_ROW("socket", "/run/guzheng/bank.sock", "本机命令所用的套接字，权限 0600"),
    CHOICE_ROW("clock_check", "kernel|peers", "kernel",
               "受理前核对时钟：kernel 查询内核是否同步；peers 查询各见证方，"
               "相差超过 60 秒则不受理"),
    {.name = "publish_within",
     .type = CONFIG_DURATION,
     .min = 10 * 1000,
     .max = 30LL * 24 * 3600 * 1000,
     .preset = "1h",
     .sentence = "回执承诺的时限：自受理至法院共签的最长时间"},
    {.name = "reconcile_sample_every",
     .type = CONFIG_DURATION,
     .max = 24LL * 3600 * 1000,
     .preset = "5m",
     .sentence = "抽样比对数据库、日志与各法院副本的间隔；0ms 为不抽样"},
    {.name = "reconcile_at",
     .type = CONFIG_STRING,
     .max = 5,
     .preset = "02:30",
     .sentence = "每日全量比对并将结果上链的时刻（北京时间 HH:MM）；留空为不比对"},
    OPTIONAL_ROW("declaration", CONFIG_PATH, PROCESS_PATH_MAX,
                 "声明书的公示内容（YAML），显示在 /about；留空则只显示投诉渠道和运行情况"),
    {.name = "signature_roots",
     .type = CONFIG_PATH,
     .max = PROCESS_PATH_MAX,
     .preset = "",
     .sentence = "所信任的电子签名根证书目录（*.pem, *.crt, *.cer）；留空则均不信任"},
    {.name = "closed_branches",
     .type = CONFIG_MAPS,
     .max = CLOSED_UNITS_MAX,
     .preset = "",
     .sentence = "已撤并的支行，每个一项；其贷款改由承接支行办理",
     .fields = closed_branch_fields,
     .fields_n = COUNT_OF(closed_branch_fields)},
    {.name = "suits",
     .type = CONFIG_PATH,
     .max = PROCESS_PATH_MAX,
     .preset = "",
     .sentence =
         "诉讼设置 (JSON)：各支行的原告、代理人与受诉法院，合同文本的条款；网页“设置”中的内容优先"},
    {.name = "app_url",
     .type = CONFIG_STRING,
     .max = PROCESS_URL_MAX - 1,
     .preset = "",
     .sentence = "手机银行服务器的地址，经本机网关，如 http://127.0.0.1:8710；留空则不提醒客户"},
    {.name = "app_base",
     .type = CONFIG_STRING,
     .max = PROCESS_URL_MAX - 1,
     .preset = "",
     .sentence = "与手机银行约定的基础地址，请求签名覆盖该地址；留空则同 app_url"},
    {.name = "app_key",
     .type = CONFIG_PATH,
     .max = PROCESS_PATH_MAX,
     .preset = "",
     .sentence = "对客户提醒签名的私钥 (keygen --purpose http)，PKCS#8 PEM，权限 0600"},
    {.name = "phone_passwords",
     .type = CONFIG_CHOICE,
     .choices = "true|false",
     .preset = "true",
     .sentence = "客户能否在 /phone 用密码登录；false：只能凭票据从手机银行进入"},
    {.name = "app_look_every",
     .type = CONFIG_DURATION,
     .min = 100,
     .max = 24 * 3600 * 1000,
     .preset = "4h",
     .sentence = "为提醒客户而逐笔检查贷款，两轮之间的间隔"},
    {.name = "court_url",
     .type = CONFIG_STRING,
     .max = PROCESS_URL_MAX - 1,
     .preset = "",
     .sentence = "法院受理平台的地址，经本机网关，如 http://127.0.0.1:8700；留空则不在线提交诉讼"},
    {.name = "court_base",
     .type = CONFIG_STRING,
     .max = PROCESS_URL_MAX - 1,
     .preset = "",
     .sentence =
         "与法院约定的基础地址，如 https://court.example，请求签名覆盖该地址；留空则同 court_url"},
    {.name = "court_key",
     .type = CONFIG_PATH,
     .max = PROCESS_PATH_MAX,
     .preset = "",
     .sentence = "对法院请求签名的私钥 (keygen --purpose http)，PKCS#8 PEM，权限 0600"},
    {.name = "court_http_keys",
     .type = CONFIG_STRINGS,
     .max = COURT_KEYS_MAX,
     .preset = "",
     .sentence = "法院回调所用的公钥；更换期间两把并列"},
    {.name = "court_receipt_keys",
     .type = CONFIG_STRINGS,
     .max = COURT_KEYS_MAX,
     .preset = "",
     .sentence = "法院收件回执的公钥；留空则取创世文件中该法院的"},
    {.name = "court_read_every",
     .type = CONFIG_DURATION,
     .min = 1000,
     .max = 3600 * 1000,
     .preset = "1m",
     .sentence = "从法院读取有变化的申请的间隔"},
    {.name = "court_call_port",
     .type = CONFIG_INTEGER,
     .max = PORT_MAX,
     .preset = "0",
     .sentence =
         "接收法院回调 (POST /court-calls) 的监听端口，只在本机回环地址，由网关转来；0 为不接收"},
    {.name = "court_call_base",
     .type = CONFIG_STRING,
     .max = PROCESS_URL_MAX - 1,
     .preset = "",
     .sentence = "向法院登记的回调地址中 /court-calls 之前的部分，如 https://bank.example"},
    CHOICE_ROW("deliver_records", "false|true", "true",
               "true 为法院的受理规则要求时，自动提交涉诉贷款的全部记录，直至作出裁判"),
    CHOICE_ROW("seal_required", "false|true", "false",
               "true 为文书盖章后方可提交法院；设有 seal_url 的始终如此"),
    {.name = "seal_url",
     .type = CONFIG_STRING,
     .max = PROCESS_URL_MAX - 1,
     .preset = "",
     .sentence =
         "电子签章服务的地址，经本机网关，如 http://127.0.0.1:8710/qz/seal；留空则打印盖章"},
    {.name = "seal_roots",
     .type = CONFIG_PATH,
     .max = PROCESS_PATH_MAX,
     .preset = "",
     .sentence = "印章证书的根证书（文件或目录）；不接受无法追溯到它的电子印章"},
    {.name = "seal_token_file",
     .type = CONFIG_PATH,
     .max = PROCESS_PATH_MAX,
     .preset = "",
     .sentence = "签章服务提供的令牌所在的文件，权限 0600；留空则不带令牌"},
    {.name = "seal_within",
     .type = CONFIG_DURATION,
     .min = 500,
     .max = 60 * 1000,
     .preset = "20s",
     .sentence = "每份文书等待签章服务的最长时间"},
    PAGES_ROWS,
    DIRECTORY_ROWS,
    {.name = "stand_ins",
     .type = CONFIG_STRINGS,
     .max = STAND_INS_MAX,
     .preset = "",
     .sentence =
         "兼任管理员的登录名：经办申请账号，复核审批账号，两人均可备份；启用实名管理后失效"},
    {.name = "customer_port",
     .type = CONFIG_INTEGER,
     .max = 65535,
     .preset = "0",
     .sentence = "客户网页 (/phone、/verify、/about) 的监听端口，只在本机回环地址，不含工作台；"
                 "0 为不开放"},
    OPTIONAL_ROW("customer_url", CONFIG_STRING, PROCESS_URL_MAX,
                 "客户网页的公开地址，如 https://m.bank.example，不带路径"),
    MESSAGE_ROWS,
    MINUTE_ROW("remind_last_call", "14:00",
               "当日到期且未办理的事项再次提醒的时刻，"
               "不论是否已有人查看"),
    REMIND_EVERY_ROW,
    EXPIRY_ROW,
    OPTIONAL_ROW("complaint_address", CONFIG_STRING, 300, "受理投诉的网点地址，向客户公示"),
    OPTIONAL_ROW("call_list", CONFIG_STRINGS, 50, "应急联络名单，每项写岗位、姓名和电话"),
    {.name = "fund_least",
     .type = CONFIG_INTEGER,
     .max = INT32_MAX,
     .preset = "0",
     .unit = "元",
     .sentence = "风险准备金的下限，低于此数时告警"},
    CHOICE_ROW("daily_report", "false|true", "false",
               "true 为每天 00:10 将前一天的指标与告警作为运行报告上链"),
    {.name = "tsa_url",
     .type = CONFIG_STRING,
     .max = PROCESS_URL_MAX - 1,
     .preset = "",
     .sentence = "外部时间戳机构 (RFC 3161) 的地址，检查点由其另加时间戳；"
                 "留空则不启用。启用须作为申报事项的变更办理"},
    {.name = "tsa_roots",
     .type = CONFIG_PATH,
     .max = PROCESS_PATH_MAX,
     .preset = "",
     .sentence = "时间戳机构的根证书（文件或目录）；不接受无法追溯到它的时间戳"},
    {.name = "tsa_every",
     .type = CONFIG_DURATION,
     .min = 1000,
     .max = 300 * 1000,
     .preset = "1m",
     .sentence = "有新检查点时加盖时间戳的间隔"},
    {.name = "files_in_by",
     .type = CONFIG_STRING,
     .min = 5,
     .max = 5,
     .preset = "07:00",
     .sentence = "夜间文件到齐的时刻（北京时间 HH:MM）：此前收到的未匹配记录，自该时刻起提示；"
                 "逾期贷款的记录清点也在该时刻登记"},
    {.name = "inbox",
     .type = CONFIG_PATH,
     .max = PROCESS_PATH_MAX,
     .preset = "",
     .sentence = "批量文件的收件目录：存在同名加 .ok 的空文件时才受理；留空则不监视"},
    {.name = "inbox_done",
     .type = CONFIG_PATH,
     .max = PROCESS_PATH_MAX,
     .preset = "",
     .sentence = "已受理的批量文件与结果文件 (.result.csv) 的目录，与 inbox 在同一文件系统"},
    {.name = "inbox_keep_days",
     .type = CONFIG_INTEGER,
     .max = 3650,
     .preset = "30",
     .sentence = "已全部存证并备份的批量文件和原件，其明文在上述目录中保留的天数；0 为永不删除"},
    PATH_ROW("kinds", "kinds", "存证类别目录，每类一个 YAML 文件"),
    PATH_ROW("mappings", "mappings", "批量文件列对应关系目录，每种一个 YAML 文件"),
    PATH_ROW("flows", "flows",
             "机器人流程目录，每个流程一个 YAML 文件，另有词典 words.yaml；不存在则使用内置流程"),
    {.name = "recognition",
     .type = CONFIG_PATH,
     .max = PROCESS_PATH_MAX,
     .preset = "",
     .sentence = "图像识别的运行库和模型所在目录；留空则在程序所在目录查找"},
    {.name = "recognition_rules",
     .type = CONFIG_PATH,
     .max = PROCESS_PATH_MAX,
     .preset = "",
     .sentence = "图像识别规则 (YAML)：各类材料的字段及其位置；留空则使用内置规则"},
    {.name = "robot_collect_at",
     .type = CONFIG_STRING,
     .max = 5,
     .preset = "",
     .sentence = "机器人自动到旧系统采集新增逾期贷款立案信息的开始时刻（如 20:00，北京时间）；"
                 "留空则由人工交办"},
    {.name = "site_read_every",
     .type = CONFIG_DURATION,
     .min = 1000,
     .max = 24 * 3600 * 1000,
     .preset = "1h",
     .sentence = "机器人查询法院网站所立案件进度的间隔"},
    {.name = "robot_files_days",
     .type = CONFIG_INTEGER,
     .min = 1,
     .max = 365,
     .preset = "30",
     .sentence = "机器人的截图和下载的文件在任务结束后保留的天数；步骤和结果保留一年"},
    {.name = "robot_socket",
     .type = CONFIG_PATH,
     .max = PROCESS_PATH_MAX,
     .preset = "",
     .sentence =
         "供以另一用户运行的机器人使用的套接字：权限 0660，只能领取和交回任务；留空则不开放"},
    ALARM_ROWS,
    OTHER_ADDRESS_ROW,
};
const size_t bank_config_n = COUNT_OF(bank_config);

const struct config_row robot_config[] = {
    {.name = "name",
     .type = CONFIG_STRING,
     .min = 1,
     .max = 32,
     .sentence = "本机器人的名称，各不相同，如 robot-1"},
    PATH_ROW("socket", "/run/guzheng/bank.sock", "银行进程的本机套接字，任务和账号从此处领取"),
    {.name = "browsers",
     .type = CONFIG_INTEGER,
     .min = 1,
     .max = PROCESS_BROWSERS_MAX,
     .preset = "3",
     .sentence = "同时运行的浏览器数量：每个浏览器操作一个系统"},
    PATH_ROW("flows", "flows", "流程目录，须与银行进程的相同；不存在则使用内置流程"),
    PATH_ROW("folder", "robot", "浏览器的临时目录，每次启动时清空"),
    PATH_ROW("browser", "/usr/bin/chromium", "浏览器 (Chromium)"),
    PATH_ROW("driver", "/usr/bin/chromedriver", "浏览器驱动 (ChromeDriver)，版本须与浏览器相同"),
    {.name = "site_roots",
     .type = CONFIG_PATH,
     .max = PROCESS_PATH_MAX,
     .preset = "",
     .sentence = "本行证书机构的证书 (PEM 或 DER)，用于 https 的系统；须装有 libnss3-tools"},
    CHOICE_ROW("visible", "false|true", "false", "显示浏览器窗口"),
};
const size_t robot_config_n = COUNT_OF(robot_config);

static const struct config_row log_fields[] = {
    GENESIS_ROW,
    URL_ROW("url"),
    MIRROR_ROW,
};

const struct config_row witness_config[] = {
    ORGANISATION_ROW,
    GENESIS_ROW,
    URL_ROW("log_url"),
    MIRROR_ROW,
    ADDRESS_ROW,
    PORT_ROW,
    PATH_ROW("witness_key", NULL, "共签私钥，PKCS#8 PEM，权限 0600"),
    BACKUP_KEYS_ROW,
    PATH_ROW("folder", "mirror", "副本与共签状态的目录，每条日志一个子目录"),
    {.name = "submitted",
     .type = CONFIG_PATH,
     .max = PROCESS_PATH_MAX,
     .preset = "",
     .sentence = "本机构已发出交易的摘要文件；本机构不发交易则留空"},
    CHOICE_ROW("clock_check", "kernel|peers", "kernel",
               "时钟核对方式：kernel 查询内核是否已同步；"
               "peers 与日志及其他法院的时钟比对（演示用）"),
    {.name = "logs",
     .type = CONFIG_MAPS,
     .max = PROCESS_LOGS_MAX,
     .preset = "",
     .sentence = "另外共签的日志，每条一项",
     .fields = log_fields,
     .fields_n = COUNT_OF(log_fields)},
    ALARM_ROWS,
    OTHER_ADDRESS_ROW,
};
const size_t witness_config_n = COUNT_OF(witness_config);

const struct config_row node_config[] = {
    ORGANISATION_ROW,
    GENESIS_ROW,
    ADDRESS_ROW,
    PORT_ROW,
    PATH_ROW("folder", "data", "账本目录：区块状态、链上交易、检查点"),
    PATH_ROW("engine_socket", "engine.sock", "本机共识引擎连入的套接字，权限 0600"),
    {.name = "engine_url",
     .type = CONFIG_STRING,
     .min = 8,
     .max = PROCESS_URL_MAX / 2,
     .preset = "http://127.0.0.1:26657",
     .sentence = "本机共识引擎的 RPC 地址；它不作身份验证，只可在本机回环地址"},
    PATH_ROW("log_key", NULL, "本节点的日志私钥（检查点签名），PKCS#8 PEM，权限 0600"),
    PATH_ROW("witness_key", NULL, "共签私钥，PKCS#8 PEM，权限 0600"),
    BACKUP_KEYS_ROW,
    CHOICE_ROW(
        "tunnel", "none|gm", "none",
        "成员节点之间的链路：gm 为已全部在国密隧道 (SM4 IPsec 或 TLCP 网关) 内；none 则状态页"
        "写明“未满足”"),
    CHOICE_ROW("clock_check", "kernel|peers", "kernel",
               "共签前核对时钟：kernel 查询内核是否同步；peers 查询各成员节点（演示用）"),
    {.name = "submitted",
     .type = CONFIG_PATH,
     .max = PROCESS_PATH_MAX,
     .preset = "",
     .sentence =
         "本机构已发出交易的摘要文件；本机构不发交易则留空：链上若有以本机构名义的条目即停止共签"},
    {.name = "keep_blocks",
     .type = CONFIG_INTEGER,
     .max = INT32_MAX,
     .preset = "200000",
     .sentence = "共识引擎保留的最近区块数量，至少 1000；0 为全部。更早的由引擎删去："
                 "交易、联盟事务与检查点都在账本中，停机更久的成员改从快照开始"},
    {.name = "test_keep_blocks",
     .type = CONFIG_INTEGER,
     .max = INT32_MAX,
     .preset = "0",
     .sentence = "仅供测试：代替 keep_blocks，可以更少"},
    {.name = "outside_witnesses",
     .type = CONFIG_STRINGS,
     .max = OUTSIDE_MAX,
     .preset = "",
     .sentence =
         "链外的见证方（法院、公证处、鉴定机构），每家一项，写法同策略文件的 witness 行："
         "名称 共签公钥 http://地址:端口；本节点将达到门限的检查点发送给各方共签，不等待其响应"},
    ALARM_ROWS,
    OTHER_ADDRESS_ROW,
};
const size_t node_config_n = COUNT_OF(node_config);

bool process_is_set(const struct config *c, const char *name)
{
    return strcmp(config_text(c, name), "true") == 0;
}
