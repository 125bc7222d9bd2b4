// What libraries and programmers of before 2015 did to names that the language has taken since.
function Map() { this.keys = []; this.put = function (k, v) { this.keys.push(k); this[k] = v } }
function Set() { this.elements = [] }
function Promise(who, what) { this.who = who; this.what = what }
function Node(id, parent) { this.id = id; this.parent = parent }
var JSON = {
  parse: function (text) { return eval('(' + text + ')') },
  stringify: function (v) {
    if (typeof v != 'object' || v === null) return typeof v == 'string' ? '"' + v.replace(/["\\]/g, '\\$&') + '"' : '' + v
    var parts = []
    for (var k in v) if (v.hasOwnProperty(k)) parts.push((v instanceof Array ? '' : '"' + k + '":') + JSON.stringify(v[k]))
    return v instanceof Array ? '[' + parts + ']' : '{' + parts + '}'
  }
}
Array.from = function (list) { var all = [], n = list.length || 0; while (n--) all[n] = list[n]; return all }
Array.prototype.entries = function () { return this.slice() }
Array.prototype.reduce = function () { return this.length > 1 ? this : this[0] }
Array.prototype.toJSON = function () { return '[' + this.join(', ') + ']' }
String.prototype.toJSON = function () { return '"' + this + '"' }
String.prototype.trim = function () { return this.replace(/ /g, '') }
Object.values = function (o) { var all = []; for (var k in o) all.push(o[k]); return all }
